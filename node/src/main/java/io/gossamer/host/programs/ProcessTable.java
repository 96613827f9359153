package io.gossamer.host.programs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.os.Cgroups;
import io.gossamer.core.os.ProcFiles;
import io.gossamer.topology.Product;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The processes of this host, from files of /proc that any user may read. It never opens {@code environ}, and keeps no argument. For one thread. */
final class ProcessTable {
    /** The start script marks the JVM that writes a class archive. It takes all idle CPU time, listens and ends, none of which is trouble. */
    private static final String TRAINER_OPTION = "\0-Dgossamer.trainer\0";

    private static final int TRAINER_DESCRIPTORS_MAX = 2_000;

    static final int PROCESSES_MAX = 32_768;
    static final int TICKS_PER_SECOND = 100;

    private static final int FORKED_WITHOUT_EXEC = 0x40;
    private static final int KERNEL_THREAD = 0x00200000;
    /** A process may exec, drop privileges or change its group shortly after it starts. */
    private static final long SETTLED_TICKS = 10L * TICKS_PER_SECOND;

    private static final int MEMBERS_READ_MAX = 256;

    /** A server's listeners are usually among this many. */
    private static final int FIRST_DESCRIPTORS = 128;

    /** The inodes of a process's sockets. Unless they are complete, it may hold any other too. */
    record Sockets(Set<Long> inodes, boolean complete) {
        static final Sockets UNKNOWN = new Sockets(Set.of(), false);
    }

    /** Open descriptors and their limit. */
    record Descriptors(long open, long limit) {
        /** PostgreSQL fills 1,000 of 1,024 on purpose, so only the last few count. */
        boolean isExhausted() {
            return open >= limit - Math.max(1, limit / 200);
        }
    }

    private final ProcFiles proc;
    private final Cgroups cgroups;
    private final String hostGroup;
    private final Map<Integer, ProcessEntry> processes = new HashMap<>();
    private final Map<String, Scope> scopes = new HashMap<>();
    /** The numbers of /proc/PID/stat, indexed as in proc(5). */
    private final long[] fields = new long[25];

    private final long pageBytes;
    private final int cores;
    private int scan;
    private long fullScanTicks;
    private long uptimeTicks;
    private final AtomicLong skipped = new AtomicLong();
    private @Nullable ProcessEntry largestGone;

    ProcessTable(ProcFiles proc, Cgroups cgroups, String hostGroup) {
        this.proc = proc;
        this.cgroups = cgroups;
        this.hostGroup = hostGroup;
        pageBytes = 1024
                * ProcFiles.numberAfter(
                                new String(proc.buffer(), 0, proc.readShort("self/smaps"), UTF_8), "KernelPageSize:")
                        .orElse(4);
        cores = (int) proc.text("stat")
                .lines()
                .filter(line -> line.matches("cpu\\d.*"))
                .count();
    }

    /** Those of the host, whatever limit this daemon has. */
    int cores() {
        return cores;
    }

    /** Finds new and ended processes. A full refresh also updates the figures of all others. */
    void refresh(boolean full) {
        String[] names = proc.list("");
        if (names == null) {
            return;
        }
        scan++;
        uptimeTicks =
                ProcFiles.numberAfter(proc.text("uptime").replace(".", ""), "").orElse(0);
        if (full) {
            largestGone = null;
        }
        for (String name : names) {
            if (name.charAt(0) >= '1' && name.charAt(0) <= '9') {
                refresh(Integer.parseInt(name), full);
            }
        }
        processes.values().removeIf(process -> {
            process.gone |= process.seenInScan != scan;
            if (process.gone
                    && !process.foreign
                    && (largestGone == null || process.residentPages > largestGone.residentPages)) {
                largestGone = process;
            }
            return process.gone;
        });
        if (full) {
            fullScanTicks = uptimeTicks;
            Set<String> used = new HashSet<>();
            processes.values().forEach(process -> used.add(process.scope.path()));
            scopes.keySet().retainAll(used);
        }
    }

    private void refresh(int pid, boolean full) {
        ProcessEntry process = processes.get(pid);
        if (process == null && processes.size() >= PROCESSES_MAX) {
            skipped.incrementAndGet();
            return;
        }
        if (process == null || !process.settled || (full && !process.foreign)) {
            process = read(pid, process);
            if (process == null) {
                return;
            }
            processes.put(pid, process);
        }
        process.seenInScan = scan;
        long elapsed = uptimeTicks - Math.max(fullScanTicks, process.startTicks);
        if (full && elapsed > 0) {
            process.cpuCores = (double) (process.cpuTicks - process.ticksAtFullScan) / elapsed;
            process.ticksAtFullScan = process.cpuTicks;
        }
    }

    /** As of the latest refresh. */
    boolean isRunning(int pid) {
        ProcessEntry process = processes.get(pid);
        return process != null && !process.gone;
    }

    /** Reads one process again, and marks it as gone if it has ended. */
    void update(ProcessEntry process) {
        if (!process.gone && read(process.pid, process) == null) {
            process.gone = true;
        }
    }

    /** Returns {@code known} updated, a new entry if the pid belongs to another process now, or null if it has ended. */
    private @Nullable ProcessEntry read(int pid, @Nullable ProcessEntry known) {
        int length = proc.readShort(pid + "/stat");
        byte[] stat = proc.buffer();
        // The command stands in parentheses and may itself hold any character.
        int open = 0;
        int close = length - 1;
        while (open < length && stat[open] != '(') {
            open++;
        }
        while (close > open && stat[close] != ')') {
            close--;
        }
        if (close <= open || !parseFields(stat, close + 4, length)) {
            return null;
        }
        char state = (char) stat[close + 2];
        if ((state == 'Z' || state == 'X') && fields[20] <= 1) {
            return null;
        }
        ProcessEntry process = known;
        if (process == null || process.gone || process.startTicks != fields[22]) {
            if (known != null) {
                known.gone = true;
            }
            process = new ProcessEntry(pid, fields[22]);
        }
        process.state = state;
        process.parent = (int) fields[4];
        process.hasTerminal = fields[7] != 0;
        process.forked = (fields[9] & FORKED_WITHOUT_EXEC) != 0;
        process.cpuTicks = fields[14] + fields[15];
        process.residentPages = fields[24];
        process.threads = (int) fields[20];
        String command = withoutRole(new String(stat, open + 1, close - open - 1, UTF_8));
        if (!process.settled || !command.equals(process.command)) {
            process.command = command;
            process.hasHelpers =
                    Product.ofCommand(command).filter(Product::hasHelpers).isPresent();
            identify(process, (fields[9] & KERNEL_THREAD) != 0);
        }
        return process;
    }

    /** The processes of some servers add their role to their command, as in "gunicorn: worker". They are one program. */
    private static String withoutRole(String command) {
        int colon = command.indexOf(": ");
        return colon > 0 ? command.substring(0, colon) : command;
    }

    private boolean parseFields(byte[] stat, int start, int length) {
        int field = 4;
        long value = 0;
        for (int at = start; at < length && field < fields.length; at++) {
            if (stat[at] == ' ') {
                fields[field++] = value;
                value = 0;
            } else if (stat[at] != '-') {
                value = value * 10 + stat[at] - '0';
            }
        }
        return field == fields.length;
    }

    private void identify(ProcessEntry process, boolean kernelThread) {
        process.settled = kernelThread || uptimeTicks - process.startTicks > SETTLED_TICKS;
        process.foreign = kernelThread;
        if (!kernelThread) {
            process.uid = (int) ProcFiles.numberAfter(proc.text(process.pid + "/status"), "Uid:")
                    .orElse(0);
            process.scope = scope(proc.text(process.pid + "/cgroup"));
            String arguments = Product.isRuntime(process.command)
                    ? new String(proc.buffer(), 0, proc.readShort(process.pid + "/cmdline"), UTF_8)
                    : "";
            process.application = arguments.isEmpty() ? "" : ApplicationName.of(arguments);
            process.published = process.command.equals(DockerPorts.PROXY)
                    ? DockerPorts.ofProxy(proc.text(process.pid + "/cmdline"))
                    : Optional.empty();
            process.trainer = arguments.contains(TRAINER_OPTION) && isTrusted(process);
            process.foreign =
                    process.trainer || (!hostGroup.isEmpty() && !Cgroups.isWithin(process.scope.path(), hostGroup));
        }
    }

    /** Anybody can pass an option, so only this daemon's user and the host's root may hide a process with one. */
    private boolean isTrusted(ProcessEntry process) {
        if (process.uid != 0) {
            return ProcFiles.numberAfter(proc.text("self/status"), "Uid:").orElse(0) == process.uid;
        }
        return process.scope.container().isEmpty()
                || process.scope
                        .container()
                        .equals(scope(proc.text("self/cgroup")).container());
    }

    /** The processes of a paused container only look asleep. */
    boolean isSuspended(ProcessEntry process) {
        return process.state == 'T'
                || (!process.scope.container().isEmpty()
                        && process.scope.pod().isEmpty()
                        && cgroups.isFrozen(process.scope.path()));
    }

    /** Prefers the version 2 group, which is the one that sockets carry. */
    private Scope scope(String listing) {
        String unified = "";
        String other = "/";
        for (String line : listing.split("\n", -1)) {
            String path = line.substring(line.indexOf(':', line.indexOf(':') + 1) + 1);
            if (line.startsWith("0::")) {
                unified = cgroups.fromRoot(path);
            } else if (line.contains(":name=systemd:") && path.length() > 1) {
                other = path;
            } else if (!hostGroup.isEmpty() && Cgroups.isWithin(path, hostGroup)) {
                other = path;
            }
        }
        String path = unified.length() > 1 ? unified : other;
        // A restarted unit has the same path and a new id, so the id is always read.
        long id = inode(unified);
        return scopes.compute(path, (key, known) -> known != null && known.id() == id ? known : Scope.of(path, id));
    }

    private long inode(String group) {
        try {
            // Where no hierarchy is mounted, as under `ip netns exec`, its mount point is a directory with an unrelated
            // inode.
            boolean unmounted =
                    group.equals("/") && !Files.exists(cgroups.unified(group).resolve("cgroup.controllers"));
            return group.startsWith("/") && !group.startsWith("/..") && !unmounted
                    ? (Long) Files.getAttribute(cgroups.unified(group), "unix:ino")
                    : 0;
        } catch (IOException | InvalidPathException | UnsupportedOperationException unavailable) {
            return 0;
        }
    }

    boolean groupExists(String group) {
        return inode(group) != 0;
    }

    List<Family> families() {
        Map<Integer, Family> byRoot = new HashMap<>();
        for (ProcessEntry process : processes.values()) {
            if (!process.foreign && !process.gone) {
                ProcessEntry root = rootOf(process);
                if (root.pid != process.pid) {
                    process.master = root;
                }
                byRoot.computeIfAbsent(root.pid, pid -> new Family(root, new ArrayList<>(2)))
                        .members()
                        .add(process);
            }
        }
        return List.copyOf(byRoot.values());
    }

    private ProcessEntry rootOf(ProcessEntry process) {
        ProcessEntry root = process;
        for (int depth = 0; depth < 64; depth++) {
            ProcessEntry parent = processes.get(root.parent);
            // A runtime that starts another of its kind, such as a process manager, starts another program.
            if (parent == null
                    || parent.gone
                    || !(parent.command.equals(root.command) || parent.hasHelpers)
                    || !parent.scope.path().equals(root.scope.path())
                    || root.command.equals("java")
                    || root.command.equals("node")
                    || (!root.forked && Product.isRuntime(root.command))) {
                break;
            }
            root = parent;
        }
        return root;
    }

    /** The kernel gives the files of such a process to root, but not its directory. */
    boolean hasChangedUser(ProcessEntry process) {
        try {
            return process.uid != 0
                    && !Files.getAttribute(proc.path(String.valueOf(process.pid)), "unix:uid")
                            .equals(Files.getAttribute(proc.path(process.pid + "/stat"), "unix:uid"));
        } catch (IOException gone) {
            return false;
        }
    }

    /** What a process has written over its arguments, as PostgreSQL's do. */
    String title(ProcessEntry process) {
        return new String(proc.buffer(), 0, proc.readShort(process.pid + "/cmdline"), UTF_8).trim();
    }

    /** Whether an argument ends with this number, as in {@code --port=8080}. */
    boolean hasPortArgument(ProcessEntry process, int port) {
        return Pattern.compile("[\\x00 :=]" + port + "([\\x00 ]|$)")
                .matcher(new String(proc.buffer(), 0, proc.readShort(process.pid + "/cmdline"), UTF_8))
                .find();
    }

    /** Null if this user may not list them. Of more than {@code max} descriptors, only the first few are read. */
    @Nullable
    Sockets socketsOf(ProcessEntry process, int max) {
        String[] names = proc.list(process.pid + "/fd");
        if (names == null) {
            return null;
        }
        Set<Long> inodes = new HashSet<>();
        int count = names.length <= max ? names.length : Math.min(FIRST_DESCRIPTORS, names.length);
        for (int i = 0; i < count; i++) {
            try {
                ProcFiles.numberAfter(
                                Files.readSymbolicLink(proc.path(process.pid + "/fd/" + names[i]))
                                        .toString(),
                                "socket:[")
                        .ifPresent(inodes::add);
            } catch (AccessDeniedException forbidden) {
                return null;
            } catch (IOException closed) {
                // The descriptor was closed after the listing.
            }
        }
        return new Sockets(inodes, count == names.length);
    }

    /** The inodes of the sockets that writers of class archives hold, as far as this user may list them. */
    Set<Long> trainerSockets() {
        Set<Long> inodes = new HashSet<>();
        for (ProcessEntry process : processes.values()) {
            Sockets held = process.trainer ? socketsOf(process, TRAINER_DESCRIPTORS_MAX) : null;
            if (held != null) {
                inodes.addAll(held.inodes());
            }
        }
        return inodes;
    }

    /** Of the member that is closest to its limit. Before Linux 6.2, other users' descriptors cannot be counted. */
    Optional<Descriptors> descriptors(Family family) {
        Descriptors worst = null;
        for (ProcessEntry member : family.members()
                .subList(0, Math.min(MEMBERS_READ_MAX, family.members().size()))) {
            long open = proc.path(member.pid + "/fd").toFile().length();
            if (open == 0) {
                String[] names = proc.list(member.pid + "/fd");
                open = names == null ? 0 : names.length;
            }
            // A limit can also be lowered while the process runs.
            if (open > 0 && (2 * open > member.descriptorLimit || member.equals(family.root()))) {
                member.descriptorLimit = ProcFiles.numberAfter(proc.text(member.pid + "/limits"), "Max open files")
                        .orElse(0);
            }
            if (open > 0
                    && member.descriptorLimit > 0
                    && (worst == null
                            || (double) open / member.descriptorLimit > (double) worst.open() / worst.limit())) {
                worst = new Descriptors(open, member.descriptorLimit);
            }
        }
        return Optional.ofNullable(worst);
    }

    /** Resident memory, where the pages that members share are counted once. */
    long memoryBytes(Family family) {
        long own = 0;
        long shared = 0;
        for (ProcessEntry member : family.members()) {
            long[] pages = family.members().size() == 1 ? new long[0] : proc.numbers(member.pid + "/statm");
            own += pages.length < 3 ? member.residentPages : pages[1] - pages[2];
            shared = Math.max(shared, pages.length < 3 ? 0 : pages[2]);
        }
        return (own + shared) * pageBytes;
    }

    long pageBytes() {
        return pageBytes;
    }

    /** As of the latest refresh. */
    long ageMillis(ProcessEntry process) {
        return Math.max(0, uptimeTicks - process.startTicks) * 1000 / TICKS_PER_SECOND;
    }

    /** The largest process that ended since the full refresh before the latest. */
    Optional<ProcessEntry> largestGone() {
        return Optional.ofNullable(largestGone);
    }

    /** Any thread. */
    long skipped() {
        return skipped.get();
    }
}
