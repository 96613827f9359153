package io.gossamer.core.os;

import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * One reading of the kernel's counters. What the kernel does not report is absent.
 *
 * @param oomKills by control group
 */
@NullMarked
public record HostCounters(
        Map<Name, Long> values,
        Map<String, Disk> disks,
        Map<String, Cgroups.Throttling> throttling,
        Map<String, Long> oomKills) {
    public static final HostCounters NONE = new HostCounters(Map.of(), Map.of(), Map.of(), Map.of());

    /** The host-wide values. All are cumulative, except sizes and the count of tracked connections. */
    public enum Name {
        CPU_TOTAL_MICROS,
        CPU_BUSY_MICROS,
        CPU_STEAL_MICROS,
        CPU_STALLED_MICROS,
        MEMORY_STALLED_MICROS,
        IO_STALLED_MICROS,
        MEMORY_TOTAL_KIB,
        MEMORY_AVAILABLE_KIB,
        OOM_KILLS,
        LISTEN_OVERFLOWS,
        CONNTRACK_DROPS,
        CONNTRACK_ENTRIES,
        CONNTRACK_LIMIT,
        TCP_SEGMENTS,
        TCP_RETRANSMITS,
        /** Only where the host is a control group: its CPU time, and the millicores that it may use. */
        GROUP_CPU_MICROS,
        GROUP_MILLICORES
    }

    /** Completed reads and writes, the time that they took together, and the time in which any was in progress. */
    public record Disk(long operations, long waitMillis, long busyMillis) {}

    public OptionalLong get(Name name) {
        Long value = values.get(name);
        return value == null ? OptionalLong.empty() : OptionalLong.of(value);
    }
}
