package io.gossamer.host.programs;

import io.gossamer.core.os.sockets.TcpSocket;
import io.gossamer.topology.Product;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the program that holds a socket. The kernel gives only a socket's user and control group, and an ordinary user may list only their
 * own processes' descriptors. Where that leaves a doubt, the socket has no owner. An instance serves one scan.
 */
final class SocketOwners {
    /** Bounds what one scan spends on reading descriptors. */
    private static final int DESCRIPTORS_MAX = 4_000;
    /** A server opens its listeners within this time of its start. */
    private static final long STARTUP_MILLIS = 60_000;

    private record Creator(long cgroup, int uid) {}

    /**
     * Who holds a listener.
     *
     * @param possible the families that may hold it, unless the owner is certain
     */
    record Attribution(Optional<Family> owner, List<Family> possible) {}

    private final ProcessTable table;
    private final List<Family> families;
    private final Map<Creator, List<Family>> candidates = new HashMap<>();
    private final Map<Integer, ProcessTable.Sockets> sockets = new HashMap<>();
    private final Map<Creator, Search> searches = new HashMap<>();
    private int descriptorsLeft = DESCRIPTORS_MAX;

    /** @param families those that may use this network namespace */
    SocketOwners(ProcessTable table, List<Family> families) {
        this.table = table;
        this.families = families;
    }

    /** Newest first. */
    private List<Family> candidates(TcpSocket socket) {
        return candidates(socket.cgroup(), socket.uid());
    }

    List<Family> candidates(long cgroup, int uid) {
        return candidates.computeIfAbsent(new Creator(cgroup, uid), creator -> {
            List<Family> inGroup = inGroup(cgroup);
            List<Family> ofUser = inGroup.stream()
                    .filter(family -> family.hasUser(creator.uid()))
                    .toList();
            // A server may bind as root and then become another user.
            return ofUser.isEmpty() && creator.uid() == 0 ? inGroup : ofUser;
        });
    }

    private List<Family> inGroup(long cgroup) {
        return families.stream()
                .filter(family -> cgroup == 0
                        || family.scope().id() == 0
                        || family.scope().id() == cgroup)
                .filter(family -> !KnownPrograms.isWrapper(family.command()))
                .sorted(Comparator.comparingLong(family -> -family.root().startTicks))
                .toList();
    }

    /** A listener of root may also be that of a server which has given up root since. A JVM cannot do that, so it is the last choice. */
    private List<Family> mayListen(TcpSocket listener, Predicate<Family> listens) {
        List<Family> ofUser = candidates(listener);
        if (listener.uid() != 0) {
            return ofUser;
        }
        List<Family> all = inGroup(listener.cgroup()).stream()
                .filter(family -> ofUser.contains(family)
                        || ((!listens.test(family) || hasUsualPort(family, listener.localPort()))
                                && table.hasChangedUser(family.root())))
                .toList();
        List<Family> likely = all.stream()
                .filter(family -> family.hasUser(0) || !family.command().equals("java"))
                .toList();
        return likely.isEmpty() ? all : likely;
    }

    /** No process gets more than half of what this scan may still read, so that a large one does not hide the others. */
    private ProcessTable.Sockets socketsOf(ProcessEntry process) {
        return sockets.computeIfAbsent(process.pid, pid -> {
            ProcessTable.Sockets found = descriptorsLeft > 0 ? table.socketsOf(process, descriptorsLeft / 2) : null;
            descriptorsLeft -= found == null ? 0 : found.inodes().size() + 8;
            return found == null ? ProcessTable.Sockets.UNKNOWN : found;
        });
    }

    /**
     * @param isNew whether the listener appeared since the last scan
     * @param former the ended process that the listener has outlived, if any
     * @param acceptor the user who accepts its connections, if that is known to be another than the one who opened it
     * @param listens whether a family has a listener already
     */
    Attribution ofListener(
            TcpSocket listener,
            boolean isNew,
            @Nullable ProcessEntry former,
            OptionalInt acceptor,
            Predicate<Family> listens) {
        List<Family> possible = new ArrayList<>();
        List<Family> accepting = acceptor.isPresent() && listener.uid() == 0
                ? candidates(listener.cgroup(), acceptor.getAsInt())
                : List.of();
        for (Family family : accepting.size() == 1 ? accepting : mayListen(listener, listens)) {
            ProcessTable.Sockets held = socketsOf(family.root());
            if (held.inodes().contains(listener.inode())) {
                return new Attribution(Optional.of(family), List.of());
            } else if (!held.complete() && (former == null || former.command.equals(family.command()))) {
                possible.add(family);
            }
        }
        Optional<Family> heir = former == null ? Optional.empty() : survivingWorker(former);
        if (heir.isPresent() || possible.size() == 1) {
            return new Attribution(heir.or(() -> Optional.of(possible.get(0))), List.of());
        }
        List<Family> usual = possible.stream()
                .filter(family -> hasUsualPort(family, listener.localPort()))
                .toList();
        return new Attribution(likeliest(possible, listener, isNew, listens), usual.size() > 1 ? usual : possible);
    }

    /** Workers inherit their master's listeners, even if they run as another user. */
    private Optional<Family> survivingWorker(ProcessEntry ended) {
        return families.stream()
                .filter(family -> {
                    ProcessEntry master = family.root().master;
                    return master != null && master.gone && (master.equals(ended) || master.equals(ended.master));
                })
                .min(Comparator.comparingLong(family -> family.root().startTicks));
    }

    private Optional<Family> likeliest(
            List<Family> possible, TcpSocket listener, boolean isNew, Predicate<Family> listens) {
        Predicate<Family> known = family -> Product.ofCommand(family.command()).isPresent();
        Predicate<Family> justStarted = family -> isNew && table.ageMillis(family.root()) < STARTUP_MILLIS;
        return only(possible, family -> hasUsualPort(family, listener.localPort()))
                .or(() -> only(
                        possible,
                        family -> listens.negate().test(family)
                                && table.hasPortArgument(family.root(), listener.localPort())))
                .or(() -> only(possible, family -> !KnownPrograms.seldomListens(family.command()))
                        .filter(listens.negate()))
                .or(() -> only(possible, family -> !isStore(family) || !listens.test(family))
                        .filter(listens.negate()))
                .or(() -> only(possible, justStarted))
                .or(() -> only(possible, known.and(listens.negate())))
                .or(() -> only(possible, known.and(justStarted)))
                .or(() -> mainProcessOfUnit(possible))
                .or(() -> only(
                        possible,
                        family -> family.hasUser(listener.uid())
                                && !family.root().application.isEmpty()));
    }

    /** A store that has its usual port seldom has another, but its manager or exporter runs as the same user. */
    static boolean isStore(Family family) {
        return Product.ofCommand(family.command())
                .filter(known -> known.role() == Product.Role.STORE)
                .isPresent();
    }

    static boolean hasUsualPort(Family family, int port) {
        return Product.ofCommand(family.command())
                .filter(known -> known.ports().contains(port))
                .isPresent();
    }

    /** The oldest, if all are in one unit or container. */
    private static Optional<Family> mainProcessOfUnit(List<Family> newestFirst) {
        boolean one = !newestFirst.isEmpty()
                && newestFirst.stream()
                        .allMatch(family -> family.scope()
                                        .path()
                                        .equals(newestFirst.get(0).scope().path())
                                && !(family.scope().unit() + family.scope().container()).isEmpty());
        return one ? Optional.of(newestFirst.get(newestFirst.size() - 1)) : Optional.empty();
    }

    /** The oldest program of a service, if it runs. Until it has executed its own command, it has one in parentheses. */
    static Optional<Family> mainOf(String service, List<Family> families) {
        return families.stream()
                .filter(family ->
                        family.scope().unit().equals(service) && !family.scope().isSession())
                .filter(family -> !KnownPrograms.isWrapper(family.command())
                        && !family.command().startsWith("("))
                .min(Comparator.comparingLong(family -> family.root().startTicks));
    }

    /** The only candidate for an outgoing connection, which needs no reading. */
    Optional<Family> soleCandidate(TcpSocket connection) {
        List<Family> all = candidates(connection);
        return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
    }

    Optional<Family> ofConnection(TcpSocket connection) {
        List<Family> possible = mayHold(connection.cgroup(), connection.uid(), connection.inode());
        return only(possible, family -> true).or(() -> mainProcessOfUnit(possible));
    }

    /** The programs that may make a socket's calls. A unit's main process stands for its helpers, but a supervisor's children are equals. */
    List<Family> callers(long cgroup, int uid, long inode) {
        List<Family> possible = mayHold(cgroup, uid, inode);
        return mainProcessOfUnit(possible)
                .filter(main -> possible.stream()
                        .noneMatch(other -> !other.equals(main) && other.root().parent == main.root().parent))
                .map(List::of)
                .orElse(possible.isEmpty() ? candidates(cgroup, uid) : possible);
    }

    /** @param inode 0 for a socket that has been closed */
    private List<Family> mayHold(long cgroup, int uid, long inode) {
        return inode == 0 ? candidates(cgroup, uid) : holders(cgroup, uid, inode);
    }

    /** The families that may hold a socket, newest first. {@code cgroup} is 0 if it is unknown. */
    List<Family> holders(long cgroup, int uid, long inode) {
        List<Family> all = candidates(cgroup, uid);
        return all.size() == 1
                ? all
                : searches.computeIfAbsent(new Creator(cgroup, uid), creator -> new Search(all))
                        .holders(inode);
    }

    /** Reads each candidate at most once, however many sockets are looked up. */
    private final class Search {
        private final Iterator<Family> unread;
        private final Map<Long, List<Family>> certain = new HashMap<>();
        private final List<Family> possible = new ArrayList<>();

        Search(List<Family> candidates) {
            unread = candidates.iterator();
        }

        List<Family> holders(long inode) {
            while (unread.hasNext() && !certain.containsKey(inode)) {
                Family family = unread.next();
                List<Family> holder = List.of(family);
                boolean complete = true;
                for (ProcessEntry member : family.members()) {
                    ProcessTable.Sockets held = socketsOf(member);
                    held.inodes().forEach(each -> certain.putIfAbsent(each, holder));
                    complete &= held.complete();
                }
                if (!complete) {
                    possible.add(family);
                }
            }
            return certain.getOrDefault(inode, possible);
        }
    }

    private static Optional<Family> only(List<Family> families, Predicate<Family> test) {
        List<Family> matching = families.stream().filter(test).limit(2).toList();
        return matching.size() == 1 ? Optional.of(matching.get(0)) : Optional.empty();
    }
}
