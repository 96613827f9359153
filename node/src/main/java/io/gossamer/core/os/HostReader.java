package io.gossamer.core.os;

import io.gossamer.core.os.HostCounters.Name;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Reads {@link HostCounters} from files that any user may read. Finds nothing outside Linux. For one thread. */
@NullMarked
public final class HostReader {
    /** /proc/stat counts in hundredths of a second on every supported architecture. */
    private static final long TICK_MICROS = 10_000;

    private static final int DISKS_MAX = 256;

    private final Path proc;
    private final Path sys;
    private final Cgroups cgroups;
    private final String group;
    private HostCounters previous = HostCounters.NONE;

    /** @param group the control group that stands for the host; empty for the whole machine */
    public HostReader(Path proc, Path sys, String group) {
        this.proc = proc;
        this.sys = sys;
        this.cgroups = new Cgroups(proc, sys);
        this.group = group;
    }

    public HostCounters read() {
        Map<Name, OptionalLong> read = new EnumMap<>(Name.class);
        readCpu(read);
        readNetwork(read);
        read.put(Name.CPU_STALLED_MICROS, stalledMicros("cpu"));
        read.put(Name.MEMORY_STALLED_MICROS, stalledMicros("memory"));
        read.put(Name.IO_STALLED_MICROS, stalledMicros("io"));
        read.put(Name.OOM_KILLS, KernelFiles.pair(proc.resolve("vmstat"), "oom_kill"));
        Map<Name, Long> values = new EnumMap<>(Name.class);
        read.forEach((name, value) -> value.ifPresent(present -> values.put(name, present)));
        KernelFiles.pairs(proc.resolve("meminfo"), "MemTotal:", "MemAvailable:")
                .forEach((name, size) ->
                        values.put(name.equals("MemTotal:") ? Name.MEMORY_TOTAL_KIB : Name.MEMORY_AVAILABLE_KIB, size));

        String top = group.isEmpty() ? "/" : group;
        boolean killed =
                !Objects.equals(values.get(Name.OOM_KILLS), previous.values().get(Name.OOM_KILLS));
        previous = new HostCounters(
                values, disks(), cgroups.throttling(top), killed ? cgroups.oomKills(top) : previous.oomKills());
        return previous;
    }

    private OptionalLong stalledMicros(String resource) {
        return KernelFiles.stalledMicros(
                group.isEmpty()
                        ? proc.resolve("pressure/" + resource)
                        : cgroups.unified(group).resolve(resource + ".pressure"));
    }

    private void readCpu(Map<Name, OptionalLong> read) {
        List<String> lines = KernelFiles.lines(proc.resolve("stat"));
        List<String> all = KernelFiles.words(lines.isEmpty() ? "" : lines.get(0));
        // user, nice, system, idle, iowait, irq, softirq, steal; guest time is part of user.
        long[] micros = IntStream.rangeClosed(1, 8)
                .mapToObj(column -> KernelFiles.number(all, column, 10))
                .flatMapToLong(OptionalLong::stream)
                .map(ticks -> ticks * TICK_MICROS)
                .toArray();
        if (micros.length == 8) {
            long busy = micros[0] + micros[1] + micros[2] + micros[5] + micros[6];
            read.put(Name.CPU_BUSY_MICROS, OptionalLong.of(busy));
            read.put(Name.CPU_STEAL_MICROS, OptionalLong.of(micros[7]));
            read.put(Name.CPU_TOTAL_MICROS, OptionalLong.of(busy + micros[3] + micros[4] + micros[7]));
        }
        if (!group.isEmpty()) {
            long cpus = lines.stream().filter(line -> line.startsWith("cpu")).count() - 1;
            read.put(
                    Name.GROUP_CPU_MICROS,
                    KernelFiles.pair(cgroups.unified(group).resolve("cpu.stat"), "usage_usec"));
            read.put(
                    Name.GROUP_MILLICORES,
                    OptionalLong.of(Math.round(1000 * cgroups.limitCores(group).orElse((double) cpus))));
        }
    }

    private void readNetwork(Map<Name, OptionalLong> read) {
        List<List<String>> snmp = KernelFiles.rows(proc.resolve("net/snmp"));
        read.put(Name.TCP_SEGMENTS, KernelFiles.column(snmp, "Tcp:", "OutSegs"));
        read.put(Name.TCP_RETRANSMITS, KernelFiles.column(snmp, "Tcp:", "RetransSegs"));
        read.put(
                Name.LISTEN_OVERFLOWS,
                KernelFiles.column(KernelFiles.rows(proc.resolve("net/netstat")), "TcpExt:", "ListenOverflows"));
        read.put(Name.CONNTRACK_ENTRIES, KernelFiles.number(proc.resolve("sys/net/netfilter/nf_conntrack_count"), 0));
        read.put(Name.CONNTRACK_LIMIT, KernelFiles.number(proc.resolve("sys/net/netfilter/nf_conntrack_max"), 0));
        // A heading, then one hexadecimal row per CPU. An early drop evicts an entry to make room.
        List<List<String>> conntrack = KernelFiles.rows(proc.resolve("net/stat/nf_conntrack"));
        read.put(
                Name.CONNTRACK_DROPS,
                conntrack.stream()
                        .skip(1)
                        .flatMap(row -> List.of("drop", "early_drop").stream()
                                .map(name ->
                                        KernelFiles.number(row, conntrack.get(0).indexOf(name), 16)))
                        .flatMapToLong(OptionalLong::stream)
                        .reduce(Long::sum));
    }

    /** Whole devices that have been used; not partitions, loop devices or RAM disks. */
    private Map<String, HostCounters.Disk> disks() {
        Map<String, HostCounters.Disk> disks = new TreeMap<>();
        for (List<String> row : KernelFiles.rows(proc.resolve("diskstats"))) {
            // reads, ms reading, writes, ms writing, ms busy
            long[] values = IntStream.of(3, 6, 7, 10, 12)
                    .mapToObj(column -> KernelFiles.number(row, column, 10))
                    .flatMapToLong(OptionalLong::stream)
                    .toArray();
            if (values.length < 5 || values[0] + values[2] == 0 || disks.size() >= DISKS_MAX) {
                continue;
            }
            String device = row.get(2);
            if (!device.matches("(loop|ram|zram)\\d+")
                    && Files.exists(sys.resolve("block").resolve(device.replace('/', '!')))) {
                disks.put(device, new HostCounters.Disk(values[0] + values[2], values[1] + values[3], values[4]));
            }
        }
        return disks;
    }
}
