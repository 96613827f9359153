package io.gossamer.history.hosts;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.os.Cgroups;
import io.gossamer.core.os.HostCounters;
import io.gossamer.core.os.HostCounters.Name;
import io.gossamer.proto.CgroupSample;
import io.gossamer.proto.DiskSample;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.PeerTcpSample;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/** Computes a sample from two readings, and merges samples. Pure. */
final class HostSamples {
    private static final int DISKS_MAX = 4;
    private static final int CGROUPS_MAX = 8;
    private static final int PEERS_MAX = 8;

    private HostSamples() {}

    static long startMillis(HostSample sample) {
        return Timestamps.toMillis(sample.getStart());
    }

    static long endMillis(HostSample sample) {
        return startMillis(sample) + Math.round(sample.getSeconds() * 1000.0);
    }

    /** @param hostGroup the control group that stands for the host, or empty */
    static HostSample.Builder between(HostCounters before, HostCounters after, double seconds, String hostGroup) {
        Function<Name, OptionalLong> rise = name -> rise(before.get(name), after.get(name));
        OptionalLong micros = OptionalLong.of(Math.round(seconds * 1e6));
        HostSample.Builder sample = HostSample.newBuilder().setSeconds((float) seconds);
        OptionalLong cpu = rise.apply(Name.CPU_TOTAL_MICROS);
        share(rise.apply(Name.CPU_STEAL_MICROS), cpu).ifPresent(sample::setCpuSteal);
        share(rise.apply(Name.CPU_STALLED_MICROS), micros).ifPresent(sample::setCpuPressure);
        share(rise.apply(Name.MEMORY_STALLED_MICROS), micros).ifPresent(sample::setMemoryPressure);
        share(rise.apply(Name.IO_STALLED_MICROS), micros).ifPresent(sample::setIoPressure);
        share(after.get(Name.MEMORY_AVAILABLE_KIB), after.get(Name.MEMORY_TOTAL_KIB))
                .ifPresent(available -> sample.setMemoryUsed(1 - available));
        after.get(Name.MEMORY_TOTAL_KIB).ifPresent(total -> sample.setMemoryBytes(total * 1024));
        share(after.get(Name.CONNTRACK_ENTRIES), after.get(Name.CONNTRACK_LIMIT))
                .ifPresent(sample::setConntrackUsed);
        rise.apply(Name.OOM_KILLS).ifPresent(sample::setOomKills);
        rise.apply(Name.LISTEN_OVERFLOWS).ifPresent(sample::setListenOverflows);
        rise.apply(Name.CONNTRACK_DROPS).ifPresent(sample::setConntrackDrops);
        rise.apply(Name.TCP_SEGMENTS).ifPresent(sample::setTcpSegments);
        rise.apply(Name.TCP_RETRANSMITS).ifPresent(sample::setTcpRetransmits);

        Map<String, CgroupSample.Builder> groups = cgroups(before, after, seconds);
        if (hostGroup.isEmpty()) {
            share(rise.apply(Name.CPU_BUSY_MICROS), cpu).ifPresent(sample::setCpuBusy);
        } else {
            long allowedMicros = Math.round(after.get(Name.GROUP_MILLICORES).orElse(0) * seconds * 1000);
            share(rise.apply(Name.GROUP_CPU_MICROS), OptionalLong.of(allowedMicros))
                    .ifPresent(sample::setCpuBusy);
            if (sample.hasOomKills()) {
                sample.setOomKills(groups.values().stream()
                        .mapToLong(CgroupSample.Builder::getOomKills)
                        .sum());
            }
            // The limit of the host's own group is the host's capacity.
            CgroupSample.Builder own = groups.remove(hostGroup);
            if (own != null) {
                sample.setCpuPressure(Math.max(sample.getCpuPressure(), own.getThrottled()));
            }
        }
        return sample.addAllDisks(slowest(disks(before, after, seconds)))
                .addAllCgroups(worst(groups.values().stream().map(CgroupSample.Builder::build)));
    }

    /** Absent if the counter was reset. */
    private static OptionalLong rise(OptionalLong before, OptionalLong after) {
        return before.isPresent() && after.isPresent() && after.getAsLong() >= before.getAsLong()
                ? OptionalLong.of(after.getAsLong() - before.getAsLong())
                : OptionalLong.empty();
    }

    private static Optional<Float> share(OptionalLong part, OptionalLong whole) {
        return part.isPresent() && whole.orElse(0) > 0
                ? Optional.of(Math.min(1, (float) part.getAsLong() / whole.getAsLong()))
                : Optional.empty();
    }

    private static Stream<DiskSample> disks(HostCounters before, HostCounters after, double seconds) {
        return after.disks().entrySet().stream().flatMap(entry -> {
            HostCounters.Disk now = entry.getValue();
            HostCounters.Disk then = before.disks().getOrDefault(entry.getKey(), now);
            long operations = now.operations() - then.operations();
            long waited = now.waitMillis() - then.waitMillis();
            long busy = now.busyMillis() - then.busyMillis();
            if (operations < 0 || waited < 0 || busy < 0 || operations + busy == 0) {
                return Stream.empty();
            }
            // A hung device completes nothing; its request has waited for as long as the device was busy.
            return Stream.of(DiskSample.newBuilder()
                    .setDevice(entry.getKey())
                    .setOperations(operations)
                    .setLatencySeconds(operations == 0 ? busy / 1000f : waited / 1000f / operations)
                    .setBusy((float) Math.min(1, busy / 1000.0 / seconds))
                    .build());
        });
    }

    private static Map<String, CgroupSample.Builder> cgroups(HostCounters before, HostCounters after, double seconds) {
        Map<String, CgroupSample.Builder> groups = new TreeMap<>();
        Function<String, CgroupSample.Builder> create =
                path -> CgroupSample.newBuilder().setPath(path);
        after.throttling().forEach((path, now) -> {
            Cgroups.Throttling then = before.throttling().get(path);
            long periods = sinceCreation(then == null ? 0 : then.periods(), now.periods());
            if (periods > 0) {
                CgroupSample.Builder group = groups.computeIfAbsent(path, create)
                        .setThrottled((float) Math.min(1, periods * now.periodMicros() / 1e6 / seconds));
                now.limitCores().ifPresent(cores -> group.setLimitCores((float) cores));
            }
        });
        Map<String, Long> kills = new TreeMap<>();
        after.oomKills()
                .forEach((path, now) ->
                        kills.put(path, sinceCreation(before.oomKills().getOrDefault(path, 0L), now)));
        kills.values().removeIf(count -> count == 0);
        kills.forEach((path, count) -> {
            if (kills.keySet().stream().noneMatch(other -> !other.equals(path) && Cgroups.isWithin(other, path))) {
                groups.computeIfAbsent(path, create).setOomKills(count);
            }
        });
        return groups;
    }

    /** A lower count means that the group was created again, as when a service restarts. */
    private static long sinceCreation(long before, long after) {
        return after >= before ? after - before : after;
    }

    private static List<DiskSample> slowest(Stream<DiskSample> disks) {
        return disks.sorted(Comparator.comparing(DiskSample::getLatencySeconds).reversed())
                .limit(DISKS_MAX)
                .toList();
    }

    private static List<CgroupSample> worst(Stream<CgroupSample> groups) {
        return groups.sorted(Comparator.comparing(CgroupSample::getOomKills)
                        .thenComparing(CgroupSample::getThrottled)
                        .reversed())
                .limit(CGROUPS_MAX)
                .toList();
    }

    static List<PeerTcpSample> mostRetransmitted(Stream<PeerTcpSample> peers) {
        return peers.filter(peer -> peer.getRetransmits() > 0)
                .sorted(Comparator.comparing(PeerTcpSample::getRetransmits).reversed())
                .limit(PEERS_MAX)
                .toList();
    }

    /** One sample for the time of both: counts add up, and shares are weighted by time. */
    static HostSample merge(HostSample a, HostSample b) {
        float seconds = a.getSeconds() + b.getSeconds();
        float weightA = a.getSeconds() / seconds;
        float weightB = 1 - weightA;
        HostSample.Builder merged = a.toBuilder();
        for (Map.Entry<FieldDescriptor, Object> entry : b.getAllFields().entrySet()) {
            FieldDescriptor field = entry.getKey();
            if (entry.getValue() instanceof Long count) {
                merged.setField(field, count + (Long) a.getField(field));
            } else if (entry.getValue() instanceof Float share) {
                merged.setField(
                        field, a.hasField(field) ? weightA * (Float) a.getField(field) + weightB * share : share);
            }
        }
        Stream<DiskSample> disks = combine(
                Stream.concat(
                        a.getDisksList().stream().map(disk -> weighted(disk, weightA)),
                        b.getDisksList().stream().map(disk -> weighted(disk, weightB))),
                DiskSample::getDevice,
                HostSamples::add);
        Stream<CgroupSample> groups = combine(
                Stream.concat(
                        a.getCgroupsList().stream().map(group -> weighted(group, weightA)),
                        b.getCgroupsList().stream().map(group -> weighted(group, weightB))),
                CgroupSample::getPath,
                (x, y) -> (x.getServicesCount() >= y.getServicesCount() ? x : y)
                        .toBuilder()
                                .setThrottled(x.getThrottled() + y.getThrottled())
                                .setOomKills(x.getOomKills() + y.getOomKills())
                                .build());
        Stream<PeerTcpSample> peers = combine(
                Stream.of(a.getPeersList(), b.getPeersList()).flatMap(Collection::stream),
                PeerTcpSample::getNode,
                (x, y) -> x.toBuilder()
                        .setSegments(x.getSegments() + y.getSegments())
                        .setRetransmits(x.getRetransmits() + y.getRetransmits())
                        .build());
        HostSample newer = startMillis(a) > startMillis(b) ? a : b;
        if (newer.hasMemoryBytes()) {
            merged.setMemoryBytes(newer.getMemoryBytes());
        }
        return merged.setSeconds(seconds)
                .clearMounts()
                .addAllMounts(newer.getMountsList())
                .clearDisks()
                .addAllDisks(slowest(disks))
                .clearCgroups()
                .addAllCgroups(worst(groups))
                .clearPrograms()
                .addAllPrograms(ProgramSamples.merge(a.getProgramsList(), b.getProgramsList()))
                .clearPeers()
                .addAllPeers(mostRetransmitted(peers))
                .build();
    }

    private static DiskSample weighted(DiskSample disk, float weight) {
        return disk.toBuilder().setBusy(disk.getBusy() * weight).build();
    }

    private static CgroupSample weighted(CgroupSample group, float weight) {
        return group.toBuilder().setThrottled(group.getThrottled() * weight).build();
    }

    private static DiskSample add(DiskSample x, DiskSample y) {
        long countX = Math.max(1, x.getOperations());
        long countY = Math.max(1, y.getOperations());
        return x.toBuilder()
                .setOperations(x.getOperations() + y.getOperations())
                .setLatencySeconds(
                        (x.getLatencySeconds() * countX + y.getLatencySeconds() * countY) / (countX + countY))
                .setBusy(x.getBusy() + y.getBusy())
                .build();
    }

    private static <T> Stream<T> combine(Stream<T> items, Function<T, String> key, BinaryOperator<T> add) {
        Map<String, T> byKey = new TreeMap<>();
        items.forEach(item -> byKey.merge(key.apply(item), item, add));
        return byKey.values().stream();
    }
}
