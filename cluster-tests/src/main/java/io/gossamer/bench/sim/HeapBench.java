package io.gossamer.bench.sim;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.SimReport;
import io.gossamer.linkstate.LinkStateTable;
import io.gossamer.model.MembershipView;
import io.gossamer.sim.Simulation;
import io.gossamer.sim.trial.HeapTrial;
import java.util.List;

/** {@code S1 [--n N]}: heap of one machine a member, with rows and what a daemon shows of it; and what ten thousand that came and went leave behind. */
public final class HeapBench {
    private static final double BYTES_MAX = 600;
    private static final int CHURNED = 10_000;
    private static final long REST_MAX = 2L << 20;
    private static final int ROUNDS = 3;
    private static final int RECORDER_BYTES = 1 << 20;
    private static final int LOOKS = 8;

    private HeapBench() {}

    /** Runs it; true when its bars are met. */
    public static boolean run(Call call) throws InterruptedException {
        int count = call.number("n", 5000);
        SimReport report = new SimReport("S1").put("n", count).put("seeds", 1);
        int members = measure(report, count);
        double shipped = recorded(report, count, RECORDER_BYTES, "heapBytesPerMemberShippedRecorder");
        report.bar(shipped <= BYTES_MAX, "%.0f B per member with the default flight recorder".formatted(shipped));
        recorded(report, count, 2 * RECORDER_BYTES, "heapBytesPerMemberLargeRecorder");
        churn(report);
        report.bar(members == count + 1, "members are missing");
        return report.end(0);
    }

    /**
     * Looked at from the end: what is freed when a machine that has run for a quarter of an hour is let go. From the beginning it
     * would look smaller by what the first reading of so many records leaves behind.
     */
    private static int measure(SimReport report, int count) throws InterruptedException {
        HeapTrial trial = afterAQuarterOfAnHour(count, 0);
        long running = used();
        // As a daemon holds them between two looks.
        MembershipView view = trial.swim().view();
        List<LinkStateTable.Received> rows = trial.swim().rows();
        long shown = used();
        report.put("shown", view.members().size() + rows.size());
        int members = trial.swim().load().members(); // asked last, so that it is still there
        view = null;
        rows = null;
        trial = null;
        double rest = used();
        double each = (running - rest) / count;
        double shownEach = (shown - rest) / count;
        SimReport.say("%-46s %10s", "heap", "B/member");
        SimReport.say("%-46s %10.0f", "state machine", each);
        SimReport.say("%-46s %10.0f", "state machine, view and row list", shownEach);
        report.put("heapBytesPerMember", shownEach).put("heapBytesPerMemberMachine", each);
        report.bar(shownEach <= BYTES_MAX, "%.0f B per member".formatted(shownEach));
        return members;
    }

    /** The machine again, with the flight recorder that ships, and with one that is large enough: its images keep alive what has been renewed since. */
    private static double recorded(SimReport report, int count, int recorderBytes, String name)
            throws InterruptedException {
        HeapTrial trial = afterAQuarterOfAnHour(count, recorderBytes);
        double running = used();
        boolean isOn = !trial.isOutgrown();
        trial = null;
        double each = (running - used()) / count;
        SimReport.say(
                "%-46s %10.0f", "state machine with a flight recorder of " + (recorderBytes >> 20) + " MiB", each);
        report.put(name, each).put(name + "On", isOn ? 1 : 0);
        return each;
    }

    private static HeapTrial afterAQuarterOfAnHour(int count, int recorderBytes) {
        HeapTrial trial = new HeapTrial(recorderBytes);
        trial.tell(0, count, true);
        for (int round = 1; round <= ROUNDS; round++) {
            trial.pass(5 * 60 * Simulation.SECOND);
            trial.renew(0, count, round);
        }
        trial.pass(5 * 60 * Simulation.SECOND);
        return trial;
    }

    private static void churn(SimReport report) throws InterruptedException {
        HeapTrial churned = new HeapTrial();
        churned.tell(0, 100, false);
        long before = used();
        for (int from = 100; from < 100 + CHURNED; from += 500) {
            churned.tell(from, from + 500, false);
            churned.leave(from, from + 500);
            churned.pass(2 * 3_600 * Simulation.SECOND);
        }
        long rest = used() - before;
        SimReport.say("%-46s %10d", "total retained for " + CHURNED + " departed members", rest);
        SimReport.say(
                "%-46s %10d",
                "of them still in the table", churned.swim().load().members() - 101);
        report.put("churnedRestBytes", rest)
                .put("churnedMembers", churned.swim().load().members());
        report.bar(rest <= REST_MAX, rest + " B are retained for departed members");
    }

    /** The smallest of a few looks: some of what is let go is found out only by a second collection. */
    private static long used() throws InterruptedException {
        Runtime runtime = Runtime.getRuntime();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < LOOKS; i++) {
            System.gc();
            Thread.sleep(50);
            least = Math.min(least, runtime.totalMemory() - runtime.freeMemory());
        }
        return least;
    }
}
