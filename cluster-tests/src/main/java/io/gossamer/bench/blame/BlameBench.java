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
import java.util.function.ToDoubleFunction;

/**
 * {@code bench blame [--seconds 30] [--loss 10] [--seed 1]}: precision and recall of the network verdict, with default probe settings.
 *
 * <p>A call is truly slowed by the network if it crossed the faulty link during the fault and its request took over 140 ms, as timed by the
 * sender. A network verdict on any other call, or with the wrong cause, is a false positive; an unknown verdict on such a call is a miss.
 */
public final class BlameBench {
    private static final double SLOW_SECONDS = 0.14;

    /** @param callee the far end of the faulty link; empty if the network is healthy */
    private record Phase(
            String name, String callee, String cause, String direction, List<ServiceLab.Request> requests) {}

    private static final class Score {
        int slowed;
        int found;
        int wrong;
        int unknown;
        int rightWay;
        int wrongWay;

        void add(Phase phase, ServiceLab.Request request, CallAttribution call) {
            boolean truth = call.getTo().equals(phase.callee()) && request.seconds() > SLOW_SECONDS;
            slowed += truth ? 1 : 0;
            unknown += call.getVerdict().equals("unknown") ? 1 : 0;
            if (truth && call.getCause().equals(phase.cause())) {
                found++;
                rightWay += call.getDirection().equals(phase.direction()) ? 1 : 0;
                wrongWay += List.of("", phase.direction()).contains(call.getDirection()) ? 0 : 1;
            } else if (call.getVerdict().equals("network")) {
                wrong++;
            }
        }
    }

    private BlameBench() {}

    public static boolean run(Call call) throws Exception {
        int seconds = call.number("seconds", 30);
        try (ServiceLab lab = new ServiceLab(call.launcher(), call.number("seed", 1), Map.of())) {
            lab.start();
            List<Phase> phases = new ArrayList<>();
            phases.add(fault(lab, "delay n2->n3 150ms", "n3", "forward", seconds));
            phases.add(new Phase("sleep 150ms in back", "", "", "", lab.send("back=sleep", seconds)));
            phases.add(fault(lab, "delay n2->n1 150ms", "n2", "reverse", seconds));
            phases.add(new Phase("CPU starvation on n3", "", "", "", lab.sendStarved(seconds)));
            phases.add(fault(lab, "loss n1->n2 " + call.number("loss", 10) + "%", "n2", "forward", 3 * seconds));
            phases.add(new Phase("sleep 150ms in middle", "", "", "", lab.send("middle=sleep", seconds / 2.0)));
            phases.add(new Phase("no fault", "", "", "", lab.send("healthy", seconds / 2.0)));
            return report(lab, phases);
        }
    }

    private static Phase fault(ServiceLab lab, String order, String callee, String direction, int seconds)
            throws Exception {
        String[] words = order.split(" ", -1);
        lab.order(order);
        Phase phase = new Phase(order, callee, words[0], direction, lab.send("healthy", seconds));
        lab.order("heal " + words[1]);
        return phase;
    }

    private static boolean report(ServiceLab lab, List<Phase> phases) {
        String row = "%-24s %9s %7s %7s %7s %7s %8s %10s %10s";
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
                    score.add(phase, request, span.getCall());
                    total.add(phase, request, span.getCall());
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
