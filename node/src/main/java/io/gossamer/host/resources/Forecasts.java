package io.gossamer.host.resources;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.hosts.ProgramSamples;
import io.gossamer.inventory.Phrases;
import io.gossamer.inventory.RiskKind;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.MountSample;
import io.gossamer.proto.ProgramSample;
import io.gossamer.proto.Risk;
import io.gossamer.storage.database.StorageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Says what will run out on a host in the coming weeks, by applying {@link Growth}'s rule to a few of its stored samples. */
@NullMarked
public final class Forecasts {
    /** The thirds of the long ones are whole days and weeks, so that daily and weekly cycles cancel out. */
    private static final List<Duration> WINDOWS = List.of(
            Duration.ofDays(21), Duration.ofDays(3), Duration.ofHours(6), Duration.ofHours(1), Duration.ofMinutes(6));

    private static final Duration HORIZON = Duration.ofDays(90);
    private static final long DAY_MILLIS = TimeRange.DAY_MILLIS;

    /** How far before a wanted time its sample may lie. */
    private static final long TOLERANCE_MILLIS = Duration.ofMinutes(10).toMillis();

    /** Shares are counted in millionths. */
    private static final double SHARE = 1e6;

    /** Gives the samples that overlap a range, with their programs, oldest first. */
    public interface Reader {
        List<HostSample> read(TimeRange range) throws StorageException;
    }

    /** @param used within the window */
    private record Forecast(double seconds, long used, Duration window) {}

    private final String node;
    private final long nowMillis;

    /** The samples just before each time that a window needs, by its age. */
    private final Map<Long, List<HostSample>> samples = new HashMap<>();

    public Forecasts(String node, Reader reader, long nowMillis) throws StorageException {
        this.node = node;
        this.nowMillis = nowMillis;
        for (Duration window : WINDOWS) {
            for (long age : ages(window)) {
                long end = nowMillis - age;
                if (!samples.containsKey(age)) {
                    long length = Math.min(TOLERANCE_MILLIS, Math.max(age / 4, 120_000));
                    samples.put(age, reader.read(TimeRange.ofMillis(end - length, end)));
                }
            }
        }
    }

    /** Oldest first. */
    private static List<Long> ages(Duration window) {
        long third = window.toMillis() / 3;
        return List.of(3 * third, 2 * third, third, 0L);
    }

    /** @param usedRatio a file system that is fuller is listed even if it does not grow */
    public List<Risk> risks(Predicate<String> watchedMount, double usedRatio) {
        List<Risk> risks = new ArrayList<>();
        for (MountSample mount : newest(
                        0, sample -> Optional.of(sample.getMountsList()).filter(all -> !all.isEmpty()))
                .orElse(List.of())) {
            if (watchedMount.test(mount.getPath())) {
                ofMount(mount, usedRatio).ifPresent(risks::add);
            }
        }
        newest(0, sample -> Optional.of(sample).filter(each -> each.getProgramsCount() > 0))
                .ifPresent(host -> host.getProgramsList().stream()
                        .filter(program -> !program.getName().equals(ProgramSamples.OTHER))
                        .forEach(program -> ofProgram(program, host).ifPresent(risks::add)));
        return risks;
    }

    private Optional<Risk> ofMount(MountSample now, double usedRatio) {
        String path = now.getPath();
        Function<HostSample, Optional<MountSample>> same = sample -> sample.getMountsList().stream()
                .filter(each -> each.getPath().equals(path))
                .findFirst();
        String subject = path + " on " + node;
        String space = " is " + Phrases.percent(now.getSpaceUsed()) + " full ("
                + Phrases.bytes((double) now.getAvailableBytes()) + " left)";
        String inodes = " has used " + Phrases.percent(now.getInodesUsed()) + " of its inodes";
        Risk.Builder risk = RiskKind.DISK.of(node, path, "Free space on " + subject + ", or enlarge it.");
        boolean spaceShort = now.getSpaceUsed() >= usedRatio && now.getAvailableBytes() < DiskRules.AMPLE_BYTES;
        Risk full = risk.clone()
                .setSummary(subject + (spaceShort ? space : inodes))
                .setPresent(Math.max(now.getSpaceUsed(), now.getInodesUsed()) >= 0.99)
                .build();
        boolean isShort = spaceShort || now.getInodesUsed() >= usedRatio;
        if (isShort && full.getPresent()) {
            return Optional.of(full);
        }
        return soonest(
                        forecast(
                                        now.getAvailableBytes(),
                                        sample -> same.apply(sample).map(MountSample::getUsedBytes))
                                .map(found -> dated(risk, found, subject + space + ", and", Phrases::bytes)),
                        forecast(
                                        Math.round(SHARE * (1 - now.getInodesUsed())),
                                        sample -> same.apply(sample)
                                                .map(each -> Math.round(SHARE * each.getInodesUsed())))
                                .map(found -> dated(
                                        risk,
                                        found,
                                        subject + inodes + ", and that",
                                        used -> Phrases.percent(used / SHARE))))
                .or(() -> Optional.of(full).filter(any -> isShort));
    }

    private Optional<Risk> ofProgram(ProgramSample now, HostSample host) {
        String name = now.getName();
        Function<HostSample, Optional<ProgramSample>> same = sample -> sample.getProgramsList().stream()
                .filter(each -> each.getName().equals(name))
                .findFirst();
        String subject = name + " on " + node;
        Risk.Builder risk = RiskKind.PROGRAM.of(
                node, name, "Restart or limit it. `gossamer programs " + node + " --since 3d` shows its growth.");
        long available = Math.round(host.getMemoryBytes() * (1.0 - host.getMemoryUsed()));
        return soonest(
                forecast(
                                available,
                                sample -> same.apply(sample)
                                        .filter(each -> each.hasMemoryBytes() && host.hasMemoryBytes())
                                        .map(ProgramSample::getMemoryBytes))
                        .map(found -> dated(
                                risk,
                                found,
                                subject + " uses " + Phrases.bytes((double) now.getMemoryBytes()) + " of memory with "
                                        + Phrases.bytes((double) available) + " left, and",
                                Phrases::bytes)),
                forecast(
                                now.getDescriptorsLimit() - now.getDescriptors(),
                                sample -> same.apply(sample)
                                        .filter(each -> each.hasDescriptors() && now.hasDescriptors())
                                        .map(each -> (long) each.getDescriptors()))
                        .map(found -> dated(
                                risk,
                                found,
                                subject + " has " + now.getDescriptors() + " of " + now.getDescriptorsLimit()
                                        + " files open, and that",
                                used -> String.valueOf(Math.round(used)))));
    }

    private static Optional<Risk> soonest(Optional<Risk> a, Optional<Risk> b) {
        return Stream.concat(a.stream(), b.stream()).min(Comparator.comparing(Risk::getDue, Timestamps.comparator()));
    }

    private Risk dated(Risk.Builder risk, Forecast forecast, String leadIn, DoubleFunction<String> amount) {
        Duration window = forecast.window();
        return risk.clone()
                .setSummary(leadIn + " grew by " + amount.apply((double) forecast.used()) + " in "
                        + (window.toDays() > 0
                                ? Phrases.count(window.toDays(), "day")
                                : Phrases.duration((double) window.toSeconds())))
                .setDue(Timestamps.fromSeconds(nowMillis / 1000 + Math.round(forecast.seconds())))
                .build();
    }

    private <T> Optional<T> newest(long age, Function<HostSample, Optional<T>> value) {
        return samples.getOrDefault(age, List.of()).reversed().stream()
                .flatMap(sample -> value.apply(sample).stream())
                .findFirst();
    }

    /** @param used how much a sample says is in use */
    private Optional<Forecast> forecast(long free, Function<HostSample, Optional<Long>> used) {
        Function<HostSample, Optional<Growth.Point>> point = sample ->
                used.apply(sample).map(amount -> new Growth.Point(Timestamps.toNanos(sample.getStart()), -amount));
        Optional<Growth.Point> yesterday = newest(DAY_MILLIS, point);
        List<Forecast> found = new ArrayList<>();
        for (Duration window : WINDOWS) {
            List<Growth.Point> points = ages(window).stream()
                    .flatMap(age -> newest(age, point).stream())
                    .toList();
            if (points.size() < 4) {
                continue;
            }
            long last = points.getLast().free();
            long grown = points.getFirst().free() - last;
            // What was about as high at this time yesterday is freed each day, as logs and dumps are.
            boolean daily = window.toMillis() < DAY_MILLIS
                    && yesterday.filter(then -> then.free() - last < grown / 2).isPresent();
            Growth.secondsLeft(points, free, (double) window.toSeconds()).stream()
                    .filter(seconds -> !daily && seconds <= HORIZON.toSeconds())
                    .forEach(seconds -> found.add(new Forecast(Math.max(0, seconds), grown, window)));
        }
        return found.stream().min(Comparator.comparingDouble(Forecast::seconds));
    }
}
