package io.gossamer.lab.replay.variation;

import com.google.protobuf.ByteString;
import io.gossamer.lab.replay.Pauses;
import io.gossamer.lab.replay.RecordedRun;
import io.gossamer.lab.stock.Recording;
import io.gossamer.lab.stock.Recording.Frame;
import io.gossamer.lab.stock.Truth;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.services.requests.AccessLogs;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Telemetry;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import io.opentelemetry.proto.trace.v1.Span;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Lengthens a recording. Traffic moves in whole seconds and whole traces, so that a request keeps its duration and its log lines. Everything
 * else keeps its pace and then pauses, because a daemon notices a stopped process or a changed file equally soon at any traffic.
 */
final class Retiming {
    private static final int QUIET_FACTOR = 20;
    private static final int RAMP_SECONDS = 600;
    private static final int HEALTHY_SECONDS = 60;
    private static final long DRAIN_MILLIS = 20_000;

    /** A fault takes this long to set in. Routine log lines of this time, as about a reload, stay at the start of a ramp. */
    private static final int ONSET_SECONDS = 5;

    private static final long SAMPLE_PERIOD_MILLIS = 3_000;

    /** A daemon with an older sample of its sockets has stopped. */
    private static final long SAMPLE_AGE_MILLIS_MAX = 30_000;

    /** The seconds in which a record of this second is replayed. */
    private interface Schedule {
        List<Long> of(long second, Telemetry record);
    }

    private Retiming() {}

    /** A twentieth of the traffic, for twenty times as long. */
    static Trial quiet(RecordedRun run) {
        SortedMap<Long, Long> pauses = new TreeMap<>();
        long fromMs = run.truth().startMs();
        for (Truth.Scenario scenario : run.truth().scenarios()) {
            for (long toMs : List.of(scenario.onMs(), scenario.offMs(), scenario.endMs())) {
                // A pause after the recovery would catch the next fault half injected.
                long atMs = toMs == scenario.onMs() && !pauses.isEmpty() ? pauses.lastKey() : settledMs(fromMs, toMs);
                pauses.merge(atMs, (QUIET_FACTOR - 1) * (toMs - fromMs), Long::sum);
                fromMs = toMs;
            }
        }
        long startMs = run.truth().startMs();
        Set<Long> transitions = transitionSeconds(run.truth());
        Map<Long, List<Long>> standIns =
                transitions.stream().collect(Collectors.groupingBy(healthySeconds(run)::applyAsLong));
        Schedule stretched = (second, record) -> Stream.concat(
                        Stream.of(second).filter(own -> !transitions.contains(own)),
                        standIns.getOrDefault(second, List.of()).stream())
                // Going by the end of its second, no failure comes before its fault.
                .map(each -> each + (QUIET_FACTOR - 1) * Math.max(0, (each + 1) * 1000 - startMs) / 1000)
                .toList();
        Pauses added = new Pauses(pauses);
        // The probes of a target keep their pace, and so do the first messages that they and the fault cause.
        Schedule schedule = (second, record) -> isMessage(record) && isOnset(run.truth(), second)
                ? List.of(added.toReplayed(second * 1000) / 1000)
                : stretched.of(second, record);
        return Trial.of(retime(run, added, schedule));
    }

    private static boolean isOnset(Truth truth, long second) {
        return truth.scenarios().stream()
                .map(scenario -> second - scenario.onMs() / 1000)
                .anyMatch(age -> age >= 0 && age < ONSET_SECONDS);
    }

    /** The seconds in which a fault is prepared, or its backlog drains. That takes no longer on a quiet site, so healthy ones replace them. */
    private static Set<Long> transitionSeconds(Truth truth) {
        Set<Long> seconds = new TreeSet<>();
        long previousEndMs = Long.MAX_VALUE;
        for (Truth.Scenario scenario : truth.scenarios()) {
            LongStream.range(previousEndMs / 1000, scenario.onMs() / 1000).forEach(seconds::add);
            LongStream.range(
                            scenario.offMs() / 1000, Math.min(scenario.offMs() + DRAIN_MILLIS, scenario.endMs()) / 1000)
                    .forEach(seconds::add);
            previousEndMs = scenario.endMs();
        }
        return seconds;
    }

    /** Cycles through the late warm-up, without its slowest seconds: a stall of the recording machine must not be repeated. */
    private static LongUnaryOperator healthySeconds(RecordedRun run) {
        long end = run.truth().scenarios().get(0).onMs() / 1000 - 2 * ONSET_SECONDS;
        Map<Long, Long> longestNanos = new HashMap<>();
        run.frames().stream()
                .takeWhile(
                        frame -> frame.atMs() < run.truth().scenarios().get(0).onMs())
                .flatMap(frame -> Frames.records(frame).stream())
                .forEach(record -> longestNanos.merge(
                        Frames.startNanos(record) / 1_000_000_000, Frames.durationNanos(record), Math::max));
        List<Long> calm = LongStream.range(end - HEALTHY_SECONDS * 3 / 2, end)
                .boxed()
                .sorted(Comparator.comparing(second -> longestNanos.getOrDefault(second, 0L)))
                .limit(HEALTHY_SECONDS)
                .sorted()
                .toList();
        return step -> calm.get(Math.floorMod(step, HEALTHY_SECONDS));
    }

    /** Each partial outage begins with ten minutes in which more and more seconds come from the fault, and the others from the warm-up. */
    static Trial gradual(RecordedRun run, Random random) {
        List<Truth.Scenario> growing = run.truth().scenarios().stream()
                .filter(scenario -> canGrow(run, scenario))
                .toList();
        SortedMap<Long, Long> pauses = new TreeMap<>();
        LongUnaryOperator healthy = healthySeconds(run);
        NavigableSet<Long> onsets = new TreeSet<>();
        Map<Long, List<Long>> copies = new HashMap<>();
        for (Truth.Scenario fault : growing) {
            long onset = fault.onMs() / 1000;
            long settledMs = settledMs(fault.onMs(), fault.offMs());
            long faultySeconds = Math.max(1, settledMs / 1000 - onset - ONSET_SECONDS);
            for (int step = 0; step < RAMP_SECONDS; step++) {
                long source = random.nextInt(RAMP_SECONDS) < step
                        ? onset + ONSET_SECONDS + step % faultySeconds
                        : healthy.applyAsLong(step);
                copies.computeIfAbsent(source, first -> new ArrayList<>())
                        .add(onset + (long) RAMP_SECONDS * onsets.size() + step);
            }
            onsets.add(onset);
            pauses.put(settledMs, RAMP_SECONDS * 1000L);
        }
        Schedule schedule = (second, record) -> {
            List<Long> seconds = new ArrayList<>(copies.getOrDefault(second, List.of()));
            long ramps = onsets.headSet(isRoutine(record) ? second - ONSET_SECONDS : second, true)
                    .size();
            seconds.add(second + RAMP_SECONDS * ramps);
            return seconds;
        };
        return new Trial(
                "",
                retime(run, new Pauses(pauses), schedule),
                scenario -> growing.stream().anyMatch(each -> each.name().equals(scenario.name())));
    }

    /** A frozen program, a lossy link or a target that is down would contradict requests that nearly all succeed. */
    private static boolean canGrow(RecordedRun run, Truth.Scenario scenario) {
        return scenario.outage() == Truth.Outage.PARTIAL
                && run.frames().stream()
                        .filter(frame -> frame.atMs() >= scenario.onMs() && frame.atMs() < scenario.offMs())
                        .map(frame -> Frames.evidence(frame).getLeader())
                        .flatMap(leader -> Stream.concat(
                                leader.getHostAlertsList().stream(), leader.getNetworkAlertsList().stream()))
                        .noneMatch(alert -> alert.getFiringAt().getWallUnixMillis() >= scenario.onMs()
                                && alert.getRule().matches("program_.*|link_.*|target_down"));
    }

    private static boolean isMessage(Telemetry record) {
        return record instanceof LogEntry line && Frames.traceOf(line).isEmpty() && !AccessLogs.isRequest(line);
    }

    private static boolean isRoutine(Telemetry record) {
        return record instanceof LogEntry line
                && isMessage(line)
                && line.severity() > 0
                && line.severity() < SeverityNumber.SEVERITY_NUMBER_WARN_VALUE;
    }

    /** When a phase has had its full effect. Its end would be too late, because a fault's end includes the healing. */
    private static long settledMs(long fromMs, long toMs) {
        return fromMs + (toMs - fromMs) * 2 / 3;
    }

    private static RecordedRun retime(RecordedRun run, Pauses pauses, Schedule schedule) {
        Map<ByteString, Long> traceStarts = new HashMap<>();
        run.frames().stream()
                .filter(frame -> frame.type() == Recording.Type.TRACES)
                .flatMap(frame -> Frames.records(frame).stream())
                .forEach(span -> traceStarts.merge(Frames.traceOf(span), Frames.startNanos(span), Math::min));
        List<Frame> frames = new ArrayList<>();
        for (Frame frame : run.frames()) {
            Map<Long, List<Telemetry>> byDelay = new TreeMap<>();
            for (Telemetry record : Frames.records(frame)) {
                long second =
                        traceStarts.getOrDefault(Frames.traceOf(record), Frames.startNanos(record)) / 1_000_000_000;
                schedule.of(second, record)
                        .forEach(to -> byDelay.computeIfAbsent(to - second, first -> new ArrayList<>())
                                .add(delay(record, (to - second) * 1_000_000_000)));
            }
            byDelay.forEach(
                    (seconds, records) -> frames.add(Frames.like(frame, frame.atMs() + 1000 * seconds, records)));
            if (byDelay.isEmpty()) {
                frames.add(Frames.withTimes(frame, pauses::toReplayed));
            }
        }
        pauses.millis().forEach((atMs, millis) -> frames.addAll(repeatedSockets(run, pauses, atMs, millis)));
        Truth truth = run.truth();
        List<Truth.Scenario> scenarios = truth.scenarios().stream()
                .map(each -> each.withTimes(pauses::toReplayed))
                .toList();
        return new RecordedRun(
                new Truth(truth.application(), truth.hosts(), truth.startMs(), scenarios), frames, pauses);
    }

    private static List<Frame> repeatedSockets(RecordedRun run, Pauses pauses, long atMs, long millis) {
        Map<String, Frame> latest = new TreeMap<>();
        run.frames().stream()
                .filter(frame -> frame.atMs() <= atMs
                        && frame.atMs() > atMs - SAMPLE_AGE_MILLIS_MAX
                        && Frames.evidence(frame).hasSockets())
                .forEach(frame -> latest.put(frame.node(), frame));
        List<Frame> repeated = new ArrayList<>();
        long fromMs = pauses.toReplayed(atMs);
        latest.forEach((node, frame) -> {
            EvidenceFrame.Builder sample = Frames.evidence(Frames.withTimes(frame, pauses::toReplayed)).toBuilder();
            for (long nowMs = fromMs; nowMs < fromMs + millis; nowMs += SAMPLE_PERIOD_MILLIS) {
                sample.getSocketsBuilder().setAtMillis(nowMs);
                repeated.add(Frames.of(nowMs, node, sample));
            }
        });
        return repeated;
    }

    private static Telemetry delay(Telemetry record, long nanos) {
        if (record instanceof LogEntry line) {
            LogRecord.Builder log = line.log().toBuilder().setTimeUnixNano(line.timeNanos() + nanos);
            if (log.getObservedTimeUnixNano() != 0) {
                log.setObservedTimeUnixNano(log.getObservedTimeUnixNano() + nanos);
            }
            return new LogEntry(
                    line.origin(),
                    log.setTraceId(otherTrace(log.getTraceId(), nanos)).build());
        }
        Span.Builder span = ((SpanRecord) record).span().toBuilder();
        span.setTraceId(otherTrace(span.getTraceId(), nanos))
                .setStartTimeUnixNano(span.getStartTimeUnixNano() + nanos)
                .setEndTimeUnixNano(span.getEndTimeUnixNano() + nanos);
        span.getEventsBuilderList().forEach(event -> event.setTimeUnixNano(event.getTimeUnixNano() + nanos));
        span.getLinksBuilderList().forEach(link -> link.setTraceId(otherTrace(link.getTraceId(), nanos)));
        return new SpanRecord(record.origin(), span.build());
    }

    /** The id of a trace's copy, which differs for each salt. */
    static ByteString otherTrace(ByteString id, long salt) {
        ByteBuffer bytes = ByteBuffer.wrap(id.toByteArray());
        return id.size() < Long.BYTES ? id : ByteString.copyFrom(bytes.putLong(0, bytes.getLong(0) ^ salt));
    }
}
