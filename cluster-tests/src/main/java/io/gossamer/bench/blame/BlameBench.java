package io.gossamer.bench.blame;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.SimReport;
import io.gossamer.proto.CallAttribution;
import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.TraceClock;
import io.gossamer.proto.TraceSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * {@code bench blame [--seconds 20] [--loss 2] [--seed 1]}: precision and recall of the network verdict, with default probe settings.
 *
 * <p>A call is truly slowed if it crossed the faulty link during the fault and either the injected delay is a quarter of its duration or,
 * under loss and congestion, it took over 140 ms. Any verdict but the right network cause on such a call is a miss. A network verdict on
 * a call over another link, with the wrong cause, or on a call that loss did not slow, is a false positive.
 */
public final class BlameBench {
    private static final double SLOW_SECONDS = 0.14;

    /**
     * @param callee the far end of the faulty link; empty if the network is healthy
     * @param delaySeconds the injected delay; 0 for other faults
     */
    private record Phase(
            String name,
            String callee,
            List<String> causes,
            String direction,
            double delaySeconds,
            List<ServiceLab.Request> requests) {
        static Phase healthy(String name, List<ServiceLab.Request> requests) {
            return new Phase(name, "", List.of(), "", 0, requests);
        }
    }

    private static final class Score {
        int slowed;
        int found;
        int wrong;
        int unknown;
        int rightWay;
        int wrongWay;
        /** The first mistake of each kind. */
        final Map<String, String> examples = new TreeMap<>();

        void add(Phase phase, TraceSpan span) {
            CallAttribution call = span.getCall();
            boolean crossed = call.getTo().equals(phase.callee());
            boolean truth = crossed
                    && (phase.delaySeconds() > 0
                            ? 4 * phase.delaySeconds() >= span.getDurationSeconds()
                            : span.getDurationSeconds() > SLOW_SECONDS);
            boolean named = crossed && phase.causes().contains(call.getCause());
            slowed += truth ? 1 : 0;
            unknown += call.getVerdict().equals("unknown") ? 1 : 0;
            if (truth && named) {
                found++;
                rightWay += call.getDirection().equals(phase.direction()) ? 1 : 0;
                wrongWay += List.of("", phase.direction()).contains(call.getDirection()) ? 0 : 1;
            } else if (call.getVerdict().equals("network")
                    && (!named || call.getCause().equals("loss"))) {
                wrong++;
                examples.putIfAbsent("false " + call.getCause() + " to " + call.getTo(), call.getEvidence());
            }
            if (truth && !named) {
                examples.putIfAbsent("missed as " + call.getCause(), call.getEvidence());
            }
        }
    }

    private BlameBench() {}

    public static boolean run(Call call) throws Exception {
        int seconds = call.number("seconds", 20);
        try (ServiceLab lab = new ServiceLab(call.launcher(), call.number("seed", 1), Map.of())) {
            lab.start();
            List<Phase> phases = new ArrayList<>();
            phases.add(delay(lab, "n2->n3", 3, "healthy", seconds));
            phases.add(Phase.healthy("sleep 150ms in back", lab.send("back=sleep", seconds)));
            phases.add(delay(lab, "n2->n3", 4, "middle=repeat", seconds));
            phases.add(Phase.healthy("sleep 150ms in middle", lab.send("middle=sleep", seconds / 2.0)));
            phases.add(delay(lab, "n2->n3", 35, "back=untraced", seconds));
            phases.add(Phase.healthy("sleep, no server span", lab.send("back=untraced&back=sleep", seconds / 2.0)));
            phases.add(delay(lab, "n2->n1", 150, "healthy", seconds));
            phases.add(Phase.healthy("CPU starvation on n3", lab.sendStarved(seconds)));
            phases.add(Phase.healthy("no fault", lab.send("healthy", seconds / 2.0)));
            phases.add(loss(lab, call.number("loss", 2), 4 * seconds));
            phases.add(congestion(lab, 3 * seconds / 2));
            return report(lab, phases);
        }
    }

    private static Phase delay(ServiceLab lab, String link, int millis, String query, int seconds) throws Exception {
        String order = "delay " + link + " " + millis + "ms";
        lab.order(order);
        List<ServiceLab.Request> requests = lab.send(query, seconds);
        lab.order("heal " + link);
        boolean forward = link.equals("n2->n3");
        return new Phase(
                order + (query.equals("healthy") ? "" : ", " + query),
                forward ? "n3" : "n2",
                List.of("delay", "congestion"),
                forward ? "forward" : "reverse",
                millis / 1e3,
                requests);
    }

    private static Phase loss(ServiceLab lab, int percent, int seconds) throws Exception {
        String order = "loss n2->n3 " + percent + "%";
        lab.order(order);
        List<ServiceLab.Request> requests = lab.send("healthy", seconds);
        lab.order("heal n2->n3");
        return new Phase(order, "n3", List.of("loss"), "forward", 0, requests);
    }

    /** Bursts of other traffic fill a queue of 260 ms, overflow it, and let it drain. */
    private static Phase congestion(ServiceLab lab, int seconds) throws Exception {
        lab.order("rate n2->n3 2mbit queue 64k");
        List<ServiceLab.Request> requests = new ArrayList<>();
        for (int elapsed = 0; elapsed < seconds; elapsed += 5) {
            lab.order("load n2->n3 2200kbit");
            requests.addAll(lab.send("healthy", 3));
            lab.order("load n2->n3 1500kbit");
            requests.addAll(lab.send("healthy", 2));
        }
        lab.order("heal n2->n3");
        // The last windows must close before the traces are judged.
        Thread.sleep(12_000);
        return new Phase("congestion n2->n3", "n3", List.of("delay", "congestion", "loss"), "forward", 0, requests);
    }

    private static boolean report(ServiceLab lab, List<Phase> phases) {
        String row = "%-32s %9s %7s %7s %7s %7s %8s %10s %10s";
        SimReport.say(
                row, "fault", "requests", "p50 ms", "slowed", "found", "false", "unknown", "right way", "wrong way");
        Score total = new Score();
        List<TraceClock> clocks = new ArrayList<>();
        for (Phase phase : phases) {
            Score score = new Score();
            for (ServiceLab.Request request : phase.requests()) {
                GetTraceReply trace = lab.trace(request);
                trace.getClocksList().stream()
                        .filter(clock -> clock.getNode().equals("n3"))
                        .forEach(clocks::add);
                trace.getSpansList().stream().filter(TraceSpan::hasCall).forEach(span -> {
                    score.add(phase, span);
                    total.add(phase, span);
                });
            }
            SimReport.say(
                    row,
                    phase.name(),
                    phase.requests().size(),
                    Math.round(medianMillis(phase.requests(), ServiceLab.Request::seconds)),
                    score.slowed,
                    score.found,
                    score.wrong,
                    score.unknown,
                    score.rightWay,
                    score.wrongWay);
            score.examples.forEach((mistake, evidence) -> SimReport.say("    %s: %s", mistake, evidence));
        }
        ToDoubleFunction<TraceClock> error =
                clock -> Math.abs(clock.getOffsetSeconds() - ServiceLab.SKEW.toMillis() / 1e3);
        long outside = clocks.stream()
                .filter(clock -> error.applyAsDouble(clock) > clock.getErrorBoundSeconds())
                .count();
        double precision = (double) total.found / Math.max(1, total.found + total.wrong);
        double recall = (double) total.found / Math.max(1, total.slowed);
        SimReport report = new SimReport("blame")
                .put("precision", precision)
                .put("recall", recall)
                .put("traces", clocks.size())
                .put("clock_error_ms_p50", medianMillis(clocks, error))
                .put("clock_bound_ms_p50", medianMillis(clocks, TraceClock::getErrorBoundSeconds))
                .put("clocks_outside_bound", outside);
        report.bar(precision >= 0.95, "precision is below 0.95");
        report.bar(recall >= 0.90, "recall is below 0.90");
        report.bar(outside == 0, "a clock correction is outside its stated bound");
        return report.end(0);
    }

    private static <T> double medianMillis(List<T> items, ToDoubleFunction<T> seconds) {
        return 1e3
                * SimReport.quantile(
                        items.stream().mapToDouble(seconds).sorted().boxed().toList(), 0.5);
    }
}
