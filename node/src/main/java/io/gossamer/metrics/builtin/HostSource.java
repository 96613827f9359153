package io.gossamer.metrics.builtin;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.promql.model.Labels;
import io.gossamer.proto.DiskSample;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.MountSample;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A host's samples as series. */
public final class HostSource extends HistorySource {
    private static final Map<String, ToDoubleFunction<HostSample>> HOST = Map.of(
            "gossamer_host_cpu_busy_ratio", host -> share(host.hasCpuBusy(), host.getCpuBusy()),
            "gossamer_host_cpu_steal_ratio", host -> share(host.hasCpuSteal(), host.getCpuSteal()),
            "gossamer_host_cpu_pressure_ratio", host -> share(host.hasCpuPressure(), host.getCpuPressure()),
            "gossamer_host_memory_used_ratio", host -> share(host.hasMemoryUsed(), host.getMemoryUsed()),
            "gossamer_host_memory_pressure_ratio", host -> share(host.hasMemoryPressure(), host.getMemoryPressure()),
            "gossamer_host_io_pressure_ratio", host -> share(host.hasIoPressure(), host.getIoPressure()),
            "gossamer_host_conntrack_used_ratio", host -> share(host.hasConntrackUsed(), host.getConntrackUsed()));
    private static final Map<String, ToDoubleFunction<MountSample>> MOUNT = Map.of(
            "gossamer_host_filesystem_used_bytes", mount -> (double) mount.getUsedBytes(),
            "gossamer_host_filesystem_available_bytes", mount -> (double) mount.getAvailableBytes(),
            "gossamer_host_filesystem_used_ratio", mount -> share(true, mount.getSpaceUsed()),
            "gossamer_host_filesystem_inodes_used_ratio", mount -> share(mount.hasInodesUsed(), mount.getInodesUsed()));
    private static final Map<String, ToDoubleFunction<DiskSample>> DISK = Map.of(
            "gossamer_host_disk_busy_ratio", disk -> share(true, disk.getBusy()),
            "gossamer_host_disk_latency_seconds", disk -> share(true, disk.getLatencySeconds()));
    private static final Set<String> NAMES = Stream.of(HOST.keySet(), MOUNT.keySet(), DISK.keySet())
            .flatMap(Set::stream)
            .collect(Collectors.toUnmodifiableSet());

    /** Gives the samples that overlap a range, oldest first, merged into steps. */
    public interface Reader {
        List<HostSample> read(TimeRange range, long stepMillis) throws StorageException;
    }

    private final Reader hosts;

    public HostSource(Supplier<Labels> own, Clock clock, Reader hosts) {
        super(own, clock);
        this.hosts = hosts;
    }

    /** Without the digits that a float gains when it is widened. */
    private static double share(boolean known, float value) {
        return known ? Math.round(value * 1e7) / 1e7 : Double.NaN;
    }

    @Override
    public Set<String> names() {
        return NAMES;
    }

    @Override
    void read(Scan scan) throws StorageException {
        Set<String> mounts = new HashSet<>();
        Set<String> disks = new HashSet<>();
        for (HostSample sample : hosts.read(scan.range, scan.stepMillis)) {
            long end = endMillis(sample, scan);
            HOST.forEach((name, value) -> scan.add(name, "", "", end, value.applyAsDouble(sample)));
            add(scan, end, MOUNT, "mountpoint", sample.getMountsList(), MountSample::getPath, mounts);
            add(scan, end, DISK, "device", sample.getDisksList(), DiskSample::getDevice, disks);
        }
    }

    static long endMillis(HostSample sample, Scan scan) {
        return Timestamps.toMillis(sample.getStart())
                + (scan.stepMillis > 10_000 ? scan.stepMillis : Math.round(sample.getSeconds() * 1e3));
    }

    /** Ends the series of the parts that the previous sample had and this one lacks. */
    static <T> void add(
            Scan scan,
            long millis,
            Map<String, ToDoubleFunction<T>> gauges,
            String label,
            List<T> parts,
            Function<T, String> id,
            Set<String> previous) {
        gauges.forEach((name, value) -> {
            parts.forEach(part -> scan.add(name, label, id.apply(part), millis, value.applyAsDouble(part)));
            previous.forEach(gone -> scan.add(name, label, gone, millis, Double.NaN));
        });
        previous.clear();
        parts.forEach(part -> previous.add(id.apply(part)));
    }
}
