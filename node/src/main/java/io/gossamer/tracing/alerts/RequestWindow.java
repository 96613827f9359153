package io.gossamer.tracing.alerts;

import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceHealthReport.Requests;
import io.gossamer.storage.trace.FairCache;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.tracing.query.RequestTally;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Counts this node's failed and slow requests per service over the last few intervals, and learns each operation's usual latency. One thread. */
final class RequestWindow {
    static final int EXAMPLES_MAX = 3;
    static final int SERVICES_MAX = 200;

    private static final int OPERATIONS_MAX = 2_000;

    /** An operation's usual p95. It follows ordinary variation, but during an incident it needs about two hours of 10 s intervals to double, so an incident does not become normal. */
    private static final class Baseline {
        private static final int SAMPLES_MIN = 30;
        private static final double RISE_MAX = 1.001;
        private static final double WEIGHT = 0.05;
        private static final double SLACK_NANOS = 50e6;

        private RequestTally recent = new RequestTally();
        private double p95Nanos;

        /** 0 until there is a baseline. */
        long thresholdNanos() {
            return p95Nanos == 0 ? 0 : (long) Math.max(2 * p95Nanos, p95Nanos + SLACK_NANOS);
        }

        void learn() {
            RequestStats.Builder stats = recent.describe(1);
            if (stats.getCount() >= SAMPLES_MIN) {
                double seen = Math.max(1, stats.getP95Seconds() * 1e9);
                p95Nanos = p95Nanos == 0
                        ? seen
                        : seen > thresholdNanos() ? p95Nanos * RISE_MAX : p95Nanos + WEIGHT * (seen - p95Nanos);
                recent = new RequestTally();
            }
        }
    }

    private final FairCache<String, Baseline> baselines = new FairCache<>(OPERATIONS_MAX);
    private final Deque<List<Requests>> closed = new ArrayDeque<>();
    private final Map<String, Requests.Builder> open = new HashMap<>();

    void add(ServiceAlertConfig config, String service, String operation, TraceId trace, long nanos, boolean error) {
        if (service.isEmpty() || (open.size() >= SERVICES_MAX && !open.containsKey(service))) {
            return;
        }
        Baseline baseline = baselines.computeIfAbsent(service, operation, Baseline::new);
        Requests.Builder requests =
                open.computeIfAbsent(service, absent -> Requests.newBuilder().setService(service));
        requests.setCount(requests.getCount() + 1);
        if (!error) {
            baseline.recent.add(trace, "", nanos, false);
        } else if (requests.setFailed(requests.getFailed() + 1).getFailedTracesCount() < EXAMPLES_MAX) {
            requests.addFailedTraces(trace.toString());
        }
        long configured = config.thresholds(service).latency().toNanos();
        long threshold = configured > 0 ? configured : baseline.thresholdNanos();
        if (threshold > 0) {
            requests.setTimed(requests.getTimed() + 1);
            if (nanos > threshold && requests.setSlow(requests.getSlow() + 1).getSlowTracesCount() < EXAMPLES_MAX) {
                requests.addSlowTraces(trace.toString());
            }
        }
    }

    /** Ends an interval and returns the totals of the window. */
    List<Requests> advance() {
        baselines.forEach((operation, baseline) -> baseline.learn());
        closed.addFirst(open.values().stream().map(Requests.Builder::build).toList());
        open.clear();
        if (closed.size() > ServiceAlertConfig.WINDOW_INTERVALS) {
            closed.removeLast();
        }
        return closed.stream()
                .flatMap(List::stream)
                .collect(Collectors.toMap(Requests::getService, each -> each, RequestWindow::sum))
                .values()
                .stream()
                .limit(SERVICES_MAX)
                .toList();
    }

    private static Requests sum(Requests newer, Requests older) {
        return newer.toBuilder()
                .setCount(newer.getCount() + older.getCount())
                .setTimed(newer.getTimed() + older.getTimed())
                .setFailed(newer.getFailed() + older.getFailed())
                .setSlow(newer.getSlow() + older.getSlow())
                .addAllFailedTraces(older.getFailedTracesList().stream()
                        .limit(EXAMPLES_MAX - newer.getFailedTracesCount())
                        .toList())
                .addAllSlowTraces(older.getSlowTracesList().stream()
                        .limit(EXAMPLES_MAX - newer.getSlowTracesCount())
                        .toList())
                .build();
    }
}
