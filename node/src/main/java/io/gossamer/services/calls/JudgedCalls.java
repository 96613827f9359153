package io.gossamer.services.calls;

import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.ServiceHealthReport.Messages;
import io.gossamer.proto.ServiceHealthReport.Rates;
import java.util.List;
import java.util.Optional;

/**
 * One window of a pair, compared with its past. Only what is beyond the usual counts as failed or slow.
 *
 * @param callee of the replicas and ports that share its name, the one with the most trouble
 * @param rows the window's pairs that it adds up
 * @param watchedShare of the window
 * @param waited present if the caller waits far longer than usual
 */
public record JudgedCalls(
        CallParty caller,
        CallParty callee,
        List<CallWindow.Pair> rows,
        double watchedShare,
        Habit habit,
        int succeeded,
        Failures failures,
        Delays delays,
        Optional<Stop> stop,
        Optional<Waited> waited) {

    /**
     * What the pair is like when it is well.
     *
     * @param protocol empty if it is not recognised
     * @param polls whether the caller mostly waits for the callee to hand it work
     * @param runningMillis since its calls began, or last returned
     * @param queueWrites the successes that may hand work to a consumer; empty if any of them may
     */
    public record Habit(
            boolean established,
            String protocol,
            double usualPerSecond,
            double recentPerSecond,
            boolean polls,
            long runningMillis,
            Optional<Rates> queueWrites,
            Optional<Messages> messages) {}

    /** The seconds for which the caller waits in each second. */
    public record Waited(double perSecond, double usualPerSecond) {}

    /**
     * @param commonest also present for the failures of a new pair that has taken the place of one that stopped
     * @param operation the one whose successes they have displaced most, or empty
     */
    public record Failures(int count, Optional<CallFailures> commonest, String operation, double operationLostShare) {
        static final Failures NONE = new Failures(0, Optional.empty(), "", 0);
    }

    /**
     * @param timed the calls that ended and could have been slow, and those that hang
     * @param stalled those of them that any user would notice
     * @param slower the calls that took, or have waited, much longer than usual. They may explain trouble, but are none by themselves.
     * @param hanging the calls that still wait while successes are lost
     * @param waiting the same whether or not they are lost
     * @param unacknowledged whether most packets of those that wait have to be sent again
     * @param millis the typical duration of the slower ones
     * @param ofConnections whether the durations are the lives of connections, which either end may prolong
     */
    public record Delays(
            int timed,
            int stalled,
            int slower,
            int hanging,
            int waiting,
            boolean unacknowledged,
            double millis,
            double usualMillis,
            boolean ofConnections) {
        static final Delays NONE = new Delays(0, 0, 0, 0, 0, false, 0, 0, false);

        public boolean isHang() {
            return 2 * hanging > stalled;
        }

        /** The same when the calls that hang count as failures. */
        Delays withoutHanging() {
            return new Delays(
                    timed - hanging,
                    stalled - hanging,
                    slower,
                    0,
                    waiting,
                    unacknowledged,
                    millis,
                    usualMillis,
                    ofConnections);
        }

        /** The same with calls that hung until their client gave up, however soon. */
        Delays withAbandoned(int count) {
            int all = Math.max(stalled, hanging + count);
            return new Delays(
                    Math.max(timed, all),
                    all,
                    Math.max(slower, all),
                    hanging + count,
                    waiting,
                    unacknowledged,
                    millis,
                    usualMillis,
                    ofConnections);
        }
    }

    /**
     * Steady calls have ceased without failing.
     *
     * @param reason completes "CALLER …" if something shows that it is in trouble; otherwise empty
     * @param awaitsWork whether the caller is seen to wait for work, as it should
     * @param crashed a program of its host that ended with an error at that time
     */
    public record Stop(long lastedMillis, String reason, boolean awaitsWork, Optional<String> crashed) {}

    JudgedCalls withSuccesses(int more) {
        Delays timed = new Delays(delays.timed() + more, 0, 0, 0, 0, false, 0, delays.usualMillis(), false);
        return new JudgedCalls(
                caller, callee, rows, watchedShare, habit, succeeded + more, failures, timed, stop, waited);
    }

    /** The same for a job that is judged by its earlier runs. */
    JudgedCalls asJob(int hanging, double waitMillis) {
        Habit job = new Habit(
                true,
                habit.protocol(),
                habit.usualPerSecond(),
                habit.recentPerSecond(),
                habit.polls(),
                habit.runningMillis(),
                habit.queueWrites(),
                habit.messages());
        Delays waits = hanging > delays.hanging() || delays.timed() == 0
                ? new Delays(succeeded + hanging, hanging, hanging, hanging, hanging, false, waitMillis, 0, false)
                : delays;
        return new JudgedCalls(caller, callee, rows, watchedShare, job, succeeded, failures, waits, stop, waited);
    }

    JudgedCalls withoutStop() {
        return new JudgedCalls(
                caller, callee, rows, watchedShare, habit, succeeded, failures, delays, Optional.empty(), waited);
    }

    JudgedCalls with(Failures other) {
        return new JudgedCalls(caller, callee, rows, watchedShare, habit, succeeded, other, delays, stop, waited);
    }

    JudgedCalls with(Stop other) {
        return new JudgedCalls(
                caller, callee, rows, watchedShare, habit, succeeded, failures, delays, Optional.of(other), waited);
    }
}
