package io.gossamer.tracing.alerts;

import io.gossamer.proto.ServiceBaseline;
import io.gossamer.proto.ServiceHealthReport.Requests;
import io.gossamer.storage.trace.Peer;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.tracing.requests.LoggedRequest;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Counts the requests of one service on this node in steps, and learns what is usual for it. Not thread-safe. */
final class ServiceCounter {
    /** Per interval. The usual shares lose half their weight in about half an hour. */
    private static final double FADING = 0.996;

    /** Less than the surprise of an alert, so that learning stops and the leader hears of it before one is due. */
    private static final double TROUBLE_SURPRISE = 3;

    private static final int QUEUES_MAX = 8;
    private static final int REQUEST_TIMEOUT = 408;

    /** One finished request. {@code atMillis} is its end, on the monotonic clock. */
    record Request(
            boolean error,
            int status,
            OptionalDouble millis,
            int weight,
            @Nullable TraceId trace,
            OperationBaseline operation,
            long atMillis,
            long lateMillis) {
        static Request of(SpanRecord span, OperationBaseline operation, long atMillis, long lateMillis) {
            int status = span.kind() == SpanKind.SPAN_KIND_SERVER ? SpanOutcome.status(span) : 0;
            return new Request(
                    span.error(),
                    status,
                    OptionalDouble.of(span.durationNanos() / 1e6),
                    SpanOutcome.weight(span),
                    span.traceId(),
                    operation,
                    atMillis,
                    lateMillis);
        }
    }

    private record Example(TraceId trace, long step) {}

    final ServiceId id;
    final TrafficWatch traffic;

    private final long stepMillis;
    private final NavigableMap<Long, StepCounts> steps = new TreeMap<>();
    private final Deque<Example> failedExamples = new ArrayDeque<>(0);
    private final Deque<Example> slowExamples = new ArrayDeque<>(0);
    private final Map<String, Long> producedMillis = new HashMap<>(0);
    private final Refusals abandoned = new Refusals();
    private String consumes = "";

    /** Recent requests that were served, those of them that began a trace, and those that were messages. They fade like the usual shares. */
    private double served;

    private double roots;
    private double messages;

    private double usualCount;
    private double usualFailed;
    private double usualStalled;
    private long troubledStep = Long.MIN_VALUE;
    private long troubledSinceUnixMillis;
    private long adoptedStep = Long.MIN_VALUE;
    long seenUnixMillis;

    ServiceCounter(ServiceId id, long stepMillis, long nowMillis) {
        this.id = id;
        this.stepMillis = stepMillis;
        traffic = new TrafficWatch(stepMillis, nowMillis);
    }

    void restore(ServiceBaseline stored) {
        usualCount = stored.getUsualCount();
        usualFailed = stored.getUsualFailed();
        usualStalled = stored.getUsualStalled();
        traffic.habits = WeekHistory.of(stored.getTraffic());
        seenUnixMillis = Math.max(seenUnixMillis, stored.getSeenUnixMillis());
        troubledSinceUnixMillis = stored.getTroubledSinceUnixMillis();
    }

    ServiceBaseline.Builder stored() {
        return ServiceBaseline.newBuilder()
                .setService(id.name())
                .setEnvironment(id.environment())
                .setNamespace(id.namespace())
                .setUsualCount((float) usualCount)
                .setUsualFailed((float) usualFailed)
                .setUsualStalled((float) usualStalled)
                .setTraffic(traffic.habits.stored())
                .setSeenUnixMillis(seenUnixMillis)
                .setTroubledSinceUnixMillis(troubledSinceUnixMillis);
    }

    void add(Request request, ServiceAlertConfig.Thresholds thresholds) {

        long step = Math.floorDiv(request.atMillis(), stepMillis);
        StepCounts counts = steps.computeIfAbsent(step, first -> new StepCounts());
        int weight = request.weight();
        double millis = request.millis().orElse(0);
        counts.spans++;
        counts.count += weight;
        int status = request.status();
        boolean failed = request.error() || status >= 500;
        if (!failed && SpanOutcome.isRefusal(status)) {
            failed = request.operation().addRefusal(request.atMillis());
        } else if (!failed) {
            request.operation().addSuccess(request.millis(), request.atMillis());
        }
        if (failed) {
            counts.failed += weight;
            counts.reach(request.lateMillis() + (long) millis);
            remember(failedExamples, request.trace(), step);
        }

        double slowMillis = thresholds.latency().isZero()
                ? request.operation().slowMillis()
                : thresholds.latency().toNanos() / 1e6;
        if (slowMillis == 0 || request.millis().isEmpty()) {
            counts.untimed += weight;
        } else if (millis > slowMillis) {
            counts.slow += weight;
            counts.reach(request.lateMillis() + (long) millis);
            counts.stalled += millis > SymptomLimits.stalledMillis(slowMillis) ? weight : 0;
            remember(slowExamples, request.trace(), step);
        }
    }

    /** Some clients always leave early or ask for unknown paths. They count as failures once they take the place of the site's successes. */
    void addLogged(
            LoggedRequest logged,
            OperationBaseline operation,
            ServiceAlertConfig.Thresholds thresholds,
            long nowMillis) {
        traffic.addRequest(nowMillis);
        served++;
        roots++;
        boolean gaveUp = logged.status() == LoggedRequest.ABANDONED;
        if (logged.status() < 400) {
            abandoned.addSuccess(nowMillis);
        }
        boolean stray = !logged.hasOwnRoute() && (gaveUp || SpanOutcome.isRefusal(logged.status()));
        add(
                new Request(
                        (gaveUp || stray) && abandoned.add(nowMillis),
                        stray ? 0 : gaveUp ? REQUEST_TIMEOUT : logged.status(),
                        stray ? OptionalDouble.empty() : logged.millis(),
                        1,
                        null,
                        operation,
                        nowMillis,
                        0),
                thresholds);
    }

    /** Notes a request or message that came from outside the service. */
    void addServed(SpanRecord span, long nowMillis) {
        traffic.addRequest(nowMillis);
        served++;
        if (span.kind() == SpanKind.SPAN_KIND_CONSUMER) {
            messages++;
            Peer queue = Peer.of(span);
            consumes = queue.type() == Peer.Type.QUEUE ? queue.name() : consumes;
        } else if (span.parentId() == 0) {
            roots++;
        }
    }

    void addProduced(SpanRecord span, long nowMillis) {
        Peer queue = Peer.of(span);
        if (queue.type() == Peer.Type.QUEUE
                && (producedMillis.size() < QUEUES_MAX || producedMillis.containsKey(queue.name()))) {
            producedMillis.put(queue.name(), nowMillis);
        }
    }

    private static void remember(Deque<Example> examples, @Nullable TraceId trace, long step) {
        if (trace != null) {
            examples.addFirst(new Example(trace, step));
        }
        if (examples.size() > SymptomLimits.EXAMPLES_MAX) {
            examples.removeLast();
        }
    }

    /** Drops the steps that have left the window, and learns from them unless there was trouble since. Returns whether there is now. */
    boolean advance(ServiceAlertConfig.Thresholds thresholds, long nowMillis) {
        long now = Math.floorDiv(nowMillis, stepMillis);
        long oldest = now - SymptomLimits.WINDOW_STEPS + 1;
        Map<Long, StepCounts> expired = steps.headMap(oldest);
        if (troubledStep < oldest) {
            for (StepCounts counts : expired.values()) {
                double sampled = (double) counts.spans / counts.count;
                usualCount += counts.spans;
                usualFailed += sampled * counts.failed;
                usualStalled += sampled * counts.stalled;
            }
        }
        expired.clear();
        failedExamples.removeIf(example -> example.step() < oldest);
        slowExamples.removeIf(example -> example.step() < oldest);

        boolean troubled =
                isBad(sum(oldest), thresholds) || isBad(sum(now - SymptomLimits.STEPS_PER_INTERVAL), thresholds);
        troubledStep = troubled ? now : troubledStep;
        return troubled;
    }

    private StepCounts sum(long fromStep) {
        StepCounts sum = new StepCounts();
        steps.tailMap(fromStep).values().forEach(sum::add);
        return sum;
    }

    private boolean isBad(StepCounts counts, ServiceAlertConfig.Thresholds thresholds) {
        return counts.failed > thresholds.errorRatio() * counts.count
                || counts.slow > thresholds.slowRatio() * (counts.count - counts.untimed)
                || isUnusual(counts.failed, counts, usualFailed)
                || isUnusual(counts.stalled, counts, usualStalled);
    }

    private boolean isUnusual(long bad, StepCounts counts, double usualBad) {
        double share = (double) bad / Math.max(1, counts.count);
        double usual = usualBad / Math.max(1, usualCount);
        return share > 2 * usual && Surprise.between(share, counts.spans, usual, usualCount) >= TROUBLE_SURPRISE;
    }

    /** Whether there was trouble within the last interval. */
    boolean isTroubled(long nowMillis) {
        return troubledStep >= Math.floorDiv(nowMillis, stepMillis) - SymptomLimits.STEPS_PER_INTERVAL;
    }

    /** Ends an interval. Returns true if trouble has lasted so long that it is now the usual level. */
    boolean endInterval(ServiceAlertConfig.Thresholds thresholds, long nowMillis, long unixMillis) {
        traffic.endInterval(nowMillis, unixMillis);
        abandoned.learn(stepMillis * SymptomLimits.STEPS_PER_INTERVAL, isTroubled(nowMillis));
        producedMillis.values().removeIf(millis -> nowMillis - millis > SymptomLimits.AGE_MILLIS_MAX);
        if (steps.isEmpty()) {
            return false;
        }
        served *= FADING;
        roots *= FADING;
        messages *= FADING;
        long now = Math.floorDiv(nowMillis, stepMillis);
        if (troubledStep < now - SymptomLimits.WINDOW_STEPS) {
            usualCount *= FADING;
            usualFailed *= FADING;
            usualStalled *= FADING;
            troubledSinceUnixMillis = 0;
            return false;
        }
        troubledSinceUnixMillis = troubledSinceUnixMillis == 0 ? unixMillis : troubledSinceUnixMillis;
        // Failures above their limit, and a latency that the user has set, are never usual.
        StepCounts window = sum(now - SymptomLimits.WINDOW_STEPS);
        if (unixMillis - troubledSinceUnixMillis < SymptomLimits.ADOPTION_MILLIS
                || window.failed > thresholds.errorRatio() * window.count
                || (window.slow > 0 && !thresholds.latency().isZero())) {
            return false;
        }
        usualCount = 0;
        usualFailed = 0;
        usualStalled = 0;
        steps.clear();
        troubledStep = Long.MIN_VALUE;
        troubledSinceUnixMillis = 0;
        adoptedStep = now;
        return true;
    }

    /** Whether the leader has any use for its counts. */
    boolean isActive(long nowMillis, long memoryMillis) {
        return !steps.isEmpty()
                || !producedMillis.isEmpty()
                || (traffic.hasServed() && traffic.idleMillis(nowMillis) < memoryMillis);
    }

    Requests.Builder describe(long nowMillis) {
        long now = Math.floorDiv(nowMillis, stepMillis);
        StepCounts total = sum(Long.MIN_VALUE);
        Requests.Builder requests = Requests.newBuilder()
                .setService(id.name())
                .setEnvironment(id.environment())
                .setNamespace(id.namespace())
                .setCount(total.count)
                .setSpans(total.spans)
                .setFailed(total.failed)
                .setSlow(total.slow)
                .setTimed(total.count - total.untimed)
                .addAllCountSteps(series(now, counts -> counts.count))
                .addAllFailedSteps(series(now, counts -> counts.failed))
                .addAllUntimedSteps(series(now, counts -> counts.untimed))
                .addAllSlowSteps(series(now, counts -> counts.slow))
                .addAllStalledSteps(series(now, counts -> counts.stalled))
                .setUsualCount((float) usualCount)
                .setUsualFailed((float) usualFailed)
                .setUsualStalled((float) usualStalled)
                .setEntry(2 * roots > served)
                .setConsumes(2 * messages > served ? consumes : "")
                .setIdleMillis(saturated(traffic.idleMillis(nowMillis)))
                .setLeadMillis(saturated(total.leadMillis))
                .setAdopted(adoptedStep > now - 2 * SymptomLimits.WINDOW_STEPS);
        failedExamples.forEach(
                example -> requests.addFailedTraces(example.trace().toString()));
        slowExamples.forEach(example -> requests.addSlowTraces(example.trace().toString()));
        producedMillis.forEach((queue, millis) -> requests.putProduces(queue, saturated(nowMillis - millis)));
        return requests;
    }

    private List<Integer> series(long now, ToLongFunction<StepCounts> field) {
        List<Integer> values = new ArrayList<>();
        steps.descendingMap().forEach((step, counts) -> {
            if (field.applyAsLong(counts) > 0) {
                while (values.size() < now - step) {
                    values.add(0);
                }
                values.add(saturated(field.applyAsLong(counts)));
            }
        });
        return values;
    }

    private static int saturated(long value) {
        return (int) Math.min(Integer.MAX_VALUE, value);
    }
}
