package io.gossamer.host.programs;

import io.gossamer.core.os.sockets.UnixSocket;
import io.gossamer.topology.Product;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the program behind a Unix listener. The kernel gives only its user, but its path usually names its server. For the scanning thread. */
record UnixListeners(ProcessTable table, Discovery discovery, Function<Family, String> name) {
    /** The sockets of the system's own buses and sessions, which serve no application. */
    private static final Pattern SYSTEM_SOCKET =
            Pattern.compile("(/var)?/run/((systemd|dbus|user|containerd|udev)/|gossamer-)|/tmp/(\\.|ssh-|tmux-)");

    /** Services of the system that have a user of their own, or are written for a runtime. */
    private static final Pattern SYSTEM_SERVICE = Pattern.compile(
            "(avahi|uuidd|nscd|nslcd|sssd|polkit|pcscd|lldpd|fail2ban|supervisor|tuned|firewalld|gossamer).*");

    private static final Set<String> COMMON_WORDS = Set.of("run", "var", "lib", "tmp", "service");

    /** @param likely false if the owner was chosen only for lack of a better one */
    record Owner(Family family, boolean likely) {}

    static boolean mayServe(UnixSocket socket) {
        return socket.listening()
                && socket.path().startsWith("/")
                && !SYSTEM_SOCKET.matcher(socket.path()).lookingAt();
    }

    /** Most of root's daemons have a socket through which they are controlled. A server that takes requests is known, or gives up root. */
    static boolean takesRequests(Family family) {
        boolean known = Product.isRuntime(family.command())
                || Product.ofProgram(family.command()).isPresent();
        return !SYSTEM_SERVICE.matcher(family.command()).matches()
                && !SYSTEM_SERVICE.matcher(family.scope().unit()).matches()
                && (known
                        || (!family.scope().isSession()
                                && family.members().stream().anyMatch(member -> member.uid != 0)));
    }

    /** @param holders the programs that may hold it, by its user */
    Optional<Owner> ownerOf(UnixSocket listener, List<Family> holders) {
        Set<String> words = words(listener.path()).collect(Collectors.toSet());
        Predicate<Family> ofUnit =
                family -> isNamedAfter(listener, family.scope().unit());
        Predicate<Family> named =
                ofUnit.or(family -> Stream.of(family.command(), family.scope().unit(), family.root().application)
                        .map(text -> text.toLowerCase(Locale.ROOT).split("[^a-z]", 2)[0])
                        .anyMatch(words::contains));
        List<Family> likely = preferring(preferring(holders, named), family -> !isProxy(family));
        boolean sole = likely.size() == 1 && (holders.size() == 1 || listener.uid() > 0);
        // With socket activation, the listener belongs to init, and its server runs as another user.
        if (listener.uid() <= 0) {
            Predicate<Family> wanted = likely.stream().noneMatch(named) ? named : ofUnit;
            likely = Stream.concat(discovery.families().stream().filter(wanted), likely.stream())
                    .distinct()
                    .toList();
        }
        likely = preferring(likely, named);
        // Several applications of one server differ in their units or arguments.
        likely = best(likely, family -> shared(family.scope().unit(), words));
        List<Family> told = best(likely, family -> mentions(family, listener, words));
        boolean byArguments = told.size() < likely.size();
        likely = preferring(told, family -> family.members().size() > 1);
        // A command that the server runs, such as sendmail, is in its unit too.
        likely = likely.stream().allMatch(ofUnit) ? best(likely, family -> -family.root().startTicks) : likely;
        return likely.stream().map(name).distinct().count() == 1
                ? Optional.of(new Owner(likely.get(0), sole || byArguments || named.test(likely.get(0))))
                : Optional.empty();
    }

    /** Whether the file or its directory has the name of a service. */
    private static boolean isNamedAfter(UnixSocket listener, String unit) {
        return Stream.of(listener.path().split("/", -1))
                .anyMatch(part -> unit.equals(part.replaceFirst("\\.sock(et)?$", "") + ".service"));
    }

    private long mentions(Family family, UnixSocket listener, Set<String> words) {
        String arguments = Product.isRuntime(family.command()) ? table.title(family.root()) : "";
        return arguments.contains(listener.path())
                ? Long.MAX_VALUE
                : Product.isRuntime(family.command()) && words.contains(family.command())
                        ? shared(arguments, words)
                        : 0;
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.toLowerCase(Locale.ROOT).split("[^a-z]+"))
                .filter(word -> word.length() > 2 && !COMMON_WORDS.contains(word));
    }

    private static long shared(String text, Set<String> words) {
        return words(text).filter(words::contains).distinct().count();
    }

    private static boolean isProxy(Family family) {
        return Product.ofProgram(family.command())
                .filter(known -> known.role() == Product.Role.PROXY)
                .isPresent();
    }

    private static List<Family> preferring(List<Family> families, Predicate<Family> wanted) {
        return best(families, family -> wanted.test(family) ? 1 : 0);
    }

    private static List<Family> best(List<Family> families, ToLongFunction<Family> score) {
        if (families.size() < 2) {
            return families;
        }
        return families.stream()
                .collect(Collectors.groupingBy(score::applyAsLong, TreeMap::new, Collectors.toList()))
                .lastEntry()
                .getValue();
    }
}
