package io.gossamer.workloads.kubernetes.local;

import io.gossamer.proto.MountSample;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The node's file systems that are full, or were so lately that the kubelet may still say so. Thread-safe. */
final class FullMounts {
    /** The kubelet measures a volume every one to two minutes, and is asked every minute. */
    private static final long KEPT_NANOS = Duration.ofMinutes(4).toNanos();

    private record Seen(long sizeBytes, long atNanos) {}

    private final Map<String, Seen> byPath = new ConcurrentHashMap<>();

    void observe(List<MountSample> mounts, long nowNanos) {
        mounts.stream()
                .filter(mount -> Math.max(mount.getSpaceUsed(), mount.getInodesUsed()) > 0.95)
                .forEach(mount -> byPath.put(
                        mount.getPath(), new Seen(mount.getUsedBytes() + mount.getAvailableBytes(), nowNanos)));
        byPath.values().removeIf(seen -> nowNanos - seen.atNanos() > KEPT_NANOS);
    }

    Stream<String> pathsOfSize(long bytes) {
        return byPath.entrySet().stream()
                .filter(each -> Math.abs(each.getValue().sizeBytes() - bytes) <= bytes / 100)
                .map(Map.Entry::getKey);
    }
}
