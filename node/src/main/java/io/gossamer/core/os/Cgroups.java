package io.gossamer.core.os;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads control groups of version 1 or 2, without privileges. Groups are named by their path, such as {@code /system.slice}. */
@NullMarked
public final class Cgroups {
    /** A full Kubernetes node has about 1,000. The deepest are left out. */
    private static final int GROUPS_MAX = 4096;

    private static final int PIDS_MAX = 8;

    private final Path proc;
    private final Path mount;
    private final Path devices;
    /** The group that this process sees as {@code /}; null until it is needed. */
    private volatile @Nullable String namespaceRoot;

    /**
     * A group that has hit its CPU limit.
     *
     * @param periods in which it did, since the group was created
     */
    public record Throttling(long periods, long periodMicros, OptionalDouble limitCores) {}

    public Cgroups(Path proc, Path sys) {
        this.proc = proc;
        this.mount = sys.resolve("fs/cgroup");
        this.devices = sys.resolve("dev/block");
    }

    /** Whether a group is {@code ancestor} or lies below it. */
    public static boolean isWithin(String group, String ancestor) {
        return ancestor.equals("/") || group.equals(ancestor) || group.startsWith(ancestor + "/");
    }

    private boolean isVersion1(String controller) {
        return !Files.exists(mount.resolve("cgroup.controllers")) && Files.isDirectory(mount.resolve(controller));
    }

    private Path directory(String controller, String group) {
        return isVersion1(controller) ? mount.resolve(controller + group) : unified(group);
    }

    /** The group's directory in the version 2 hierarchy, which alone has pressure files. */
    public Path unified(String group) {
        return (isVersion1("unified") ? mount.resolve("unified") : mount).resolve(group.substring(1));
    }

    /** Whether only a container's own part of the hierarchy is mounted. Only the true root lacks a type, and has a release agent. */
    public boolean isPartial() {
        return isVersion1("cpu")
                ? !Files.exists(mount.resolve("cpu/release_agent"))
                : Files.exists(mount.resolve("cgroup.type"));
    }

    /** A container sees version 2 groups relative to its own, as in {@code /../../system.slice}. Gives the path in the host's hierarchy, if that is mounted. */
    public String fromRoot(String seen) {
        String root = namespaceRoot;
        if (root == null) {
            root = findNamespaceRoot();
            namespaceRoot = root;
        }
        String rest = seen;
        while ((rest + "/").startsWith("/../") && !root.isEmpty()) {
            root = root.substring(0, root.lastIndexOf('/'));
            rest = rest.substring("/..".length());
        }
        return rest.length() > 1 ? root + rest : root.isEmpty() ? "/" : root;
    }

    private String findNamespaceRoot() {
        if (KernelFiles.lines(proc.resolve("1/cgroup")).stream().noneMatch(line -> line.startsWith("0::/.."))) {
            return "";
        }
        String pid =
                String.valueOf(KernelFiles.number(proc.resolve("self/stat"), 0).orElse(-1));
        return walk("unified", "/").entrySet().stream()
                .filter(group -> !group.getKey().equals("/")
                        && KernelFiles.lines(group.getValue().resolve("cgroup.procs"))
                                .contains(pid))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("");
    }

    public boolean isFrozen(String group) {
        return isVersion1("freezer")
                ? KernelFiles.lines(directory("freezer", group).resolve("freezer.state"))
                        .contains("FROZEN")
                : KernelFiles.lines(unified(group).resolve("cgroup.events")).contains("frozen 1");
    }

    /** All groups of the CPU controller. */
    public Set<String> groups() {
        return walk("cpu", "/").keySet();
    }

    /**
     * What a group has used since it was created.
     *
     * @param periods of its CPU limit in which it had work
     * @param memoryBytes its present working set
     */
    public record Use(OptionalLong cpuNanos, long periods, long throttledPeriods, OptionalLong memoryBytes) {}

    public Use use(String group) {
        Map<String, Long> cpu = KernelFiles.pairs(
                directory("cpu", group).resolve("cpu.stat"), "usage_usec", "nr_periods", "nr_throttled");
        Long micros = cpu.get("usage_usec");
        Path memory = directory("memory", group);
        boolean version1 = isVersion1("memory");
        long reclaimable = KernelFiles.pair(
                        memory.resolve("memory.stat"), version1 ? "total_inactive_file" : "inactive_file")
                .orElse(0);
        return new Use(
                micros == null
                        ? KernelFiles.number(directory("cpuacct", group).resolve("cpuacct.usage"), 0)
                        : OptionalLong.of(1000 * micros),
                cpu.getOrDefault("nr_periods", 0L),
                cpu.getOrDefault("nr_throttled", 0L),
                KernelFiles.number(memory.resolve(version1 ? "memory.usage_in_bytes" : "memory.current"), 0).stream()
                        .map(bytes -> Math.max(0, bytes - reclaimable))
                        .findFirst());
    }

    /** Bytes from and to disks. */
    public record Io(long read, long written) {}

    /**
     * The counters of a group since it was created.
     *
     * @param id differs for a group that was created again
     * @param io absent unless the I/O controller is on for this group
     */
    public record Totals(long id, long cpuNanos, Optional<Io> io) {}

    /** Version 2 counts CPU time without any controller, also where it is mounted beside version 1. Empty if the group is gone. */
    public Optional<Totals> totals(String group) {
        try {
            Path directory = unified(group);
            OptionalLong nanos = KernelFiles.pair(directory.resolve("cpu.stat"), "usage_usec").stream()
                    .map(micros -> 1000 * micros)
                    .findFirst();
            if (nanos.isEmpty()) {
                directory = directory("cpuacct", group);
                nanos = KernelFiles.number(directory.resolve("cpuacct.usage"), 0);
            }
            return nanos.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            new Totals((Long) Files.getAttribute(directory, "unix:ino"), nanos.getAsLong(), io(group)));
        } catch (IOException | InvalidPathException gone) {
            return Optional.empty();
        }
    }

    /** A device on top of others, as with LVM or RAID, is left out, because those count the same bytes again. */
    private Optional<Io> io(String group) {
        Path file = directory("blkio", group)
                .resolve(isVersion1("blkio") ? "blkio.throttle.io_service_bytes_recursive" : "io.stat");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        long read = 0;
        long written = 0;
        // Version 1 has "8:0 Read 4096", and version 2 "8:0 rbytes=4096 wbytes=0".
        for (String line : KernelFiles.lines(file)) {
            List<String> words = KernelFiles.words(line.replace('=', ' '));
            int reads = Math.max(words.indexOf("Read"), words.indexOf("rbytes"));
            int writes = Math.max(words.indexOf("Write"), words.indexOf("wbytes"));
            if (Math.max(reads, writes) > 0 && !isStacked(words.getFirst())) {
                read += reads < 0 ? 0 : KernelFiles.number(words, reads + 1, 10).orElse(0);
                written += writes < 0
                        ? 0
                        : KernelFiles.number(words, writes + 1, 10).orElse(0);
            }
        }
        // Newer kernels count in version 1 only for a disk on which some group has a limit, and otherwise show zeros.
        return read + written == 0 && isVersion1("blkio") ? Optional.empty() : Optional.of(new Io(read, written));
    }

    private boolean isStacked(String device) {
        String[] below = devices.resolve(device + "/slaves").toFile().list();
        return below != null && below.length > 0;
    }

    public boolean exists(String group) {
        return Files.isDirectory(directory("cpu", group));
    }

    /** The groups from {@code top} down that have ever been throttled. */
    Map<String, Throttling> throttling(String top) {
        Map<String, Throttling> found = new HashMap<>();
        walk("cpu", top).forEach((group, directory) -> {
            long periods = KernelFiles.pair(directory.resolve("cpu.stat"), "nr_throttled")
                    .orElse(0);
            if (periods > 0) {
                periodMicros(directory)
                        .ifPresent(period -> found.put(group, new Throttling(periods, period, limitCores(group))));
            }
        });
        return found;
    }

    private OptionalLong periodMicros(Path directory) {
        return isVersion1("cpu")
                ? KernelFiles.number(directory.resolve("cpu.cfs_period_us"), 0)
                : KernelFiles.number(directory.resolve("cpu.max"), 1);
    }

    OptionalDouble limitCores(String group) {
        Path directory = directory("cpu", group);
        long quota = KernelFiles.number(directory.resolve(isVersion1("cpu") ? "cpu.cfs_quota_us" : "cpu.max"), 0)
                .orElse(0);
        long period = periodMicros(directory).orElse(0);
        return quota > 0 && period > 0 ? OptionalDouble.of((double) quota / period) : OptionalDouble.empty();
    }

    /** The groups from {@code top} down that have had OOM kills. In version 2 a count includes the groups below. */
    Map<String, Long> oomKills(String top) {
        String file = isVersion1("memory") ? "memory.oom_control" : "memory.events";
        Map<String, Long> found = new HashMap<>();
        walk("memory", top)
                .forEach((group, directory) -> KernelFiles.pair(directory.resolve(file), "oom_kill").stream()
                        .filter(kills -> kills > 0)
                        .forEach(kills -> found.put(group, kills)));
        return found;
    }

    /** The group of a process, for the controller {@code cpu} or {@code memory}. */
    public Optional<String> groupOf(long pid, String controller) {
        String listed = isVersion1(controller) ? controller : "";
        return KernelFiles.lines(proc.resolve(pid + "/cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(parts ->
                        parts.length == 3 && List.of(parts[1].split(",", -1)).contains(listed))
                .map(parts -> listed.isEmpty() ? fromRoot(parts[2]) : parts[2])
                .findFirst();
    }

    /** A few of the processes that are directly in a group. */
    public List<Integer> pids(String group, String controller) {
        return KernelFiles.rows(directory(controller, group).resolve("cgroup.procs")).stream()
                .flatMapToLong(row -> KernelFiles.number(row, 0, 10).stream())
                .filter(pid -> pid > 0)
                .limit(PIDS_MAX)
                .mapToObj(pid -> (int) pid)
                .toList();
    }

    private Map<String, Path> walk(String controller, String top) {
        Map<String, Path> directories = new HashMap<>(Map.of(top, directory(controller, top)));
        List<Map.Entry<String, Path>> queue = new ArrayList<>(directories.entrySet());
        for (int i = 0; i < queue.size(); i++) {
            String parent = queue.get(i).getKey();
            // Interface files, which are most entries, are told by name to save a system call each.
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(
                    queue.get(i).getValue(),
                    entry -> !isInterfaceFile(entry) && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))) {
                for (Path child : entries) {
                    if (queue.size() < GROUPS_MAX) {
                        String group = (parent.equals("/") ? "/" : parent + "/") + child.getFileName();
                        directories.put(group, child);
                        queue.add(Map.entry(group, child));
                    }
                }
            } catch (IOException | DirectoryIteratorException removed) {
                directories.remove(parent);
            }
        }
        return directories;
    }

    private static boolean isInterfaceFile(Path entry) {
        String name = entry.getFileName().toString();
        int dot = name.indexOf('.');
        return dot > 0
                && !name.endsWith(".service")
                && !name.endsWith(".slice")
                && !name.endsWith(".scope")
                && List.of("cgroup", "cpu", "cpuacct", "cpuset", "memory", "io", "pids", "hugetlb")
                        .contains(name.substring(0, dot));
    }
}
