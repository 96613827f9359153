package io.gossamer.alerting.paging;

import io.gossamer.proto.AlertRecord;
import java.time.Duration;

/** The durations and limits of paging. */
public final class PagingLimits {
    /** The rule of the alerts that stand for incidents. */
    public static final String INCIDENT_RULE = "root_cause";

    /** The rule of the alerts of objectives. */
    public static final String OBJECTIVE_RULE = "objective_burn";

    private static final String ERRORS_RULE = "service_errors";

    /** The default of {@code tracing.alerts.cause_wait}. */
    public static final Duration CAUSE_WAIT = Duration.ofSeconds(30);

    /** Trouble that begins this long after a page is news to whoever got that. */
    public static final long SAME_OUTAGE_NANOS = Duration.ofMinutes(3).toNanos();

    /** A site that goes on working for this long after another has failed has an outage of its own. */
    public static final long SITES_TOGETHER_NANOS = Duration.ofSeconds(45).toNanos();

    /** Leaves room in an alert's record. Further victims are sent as alerts of their own. */
    static final int VICTIMS_BYTES_MAX = 6_000;

    /** After the wait for a cause, its alert still has to pass a group's timers and a few retries. */
    private static final Duration DELIVERY = Duration.ofSeconds(90);

    /** Service alerts and floods of errors look back over a window, so they outlast a cause that has recovered. */
    private static final long WINDOW_LOOK_BACK_NANOS = Duration.ofMinutes(2).toNanos();

    /** Failures that are still found after a whole window are new ones. */
    private static final long FAILURES_LOOK_BACK_NANOS = Duration.ofMinutes(1).toNanos();

    /** Most users' rules look back over five minutes. */
    private static final long RULE_LOOK_BACK_NANOS = Duration.ofMinutes(6).toNanos();

    /** The critical burn rates of an objective fall within half an hour of a repair. */
    private static final long OBJECTIVE_LOOK_BACK_NANOS = Duration.ofMinutes(35).toNanos();

    private PagingLimits() {}

    /** The deadline that all holds share. */
    public static long holdNanos(Duration causeWait) {
        return causeWait.plus(DELIVERY).toNanos();
    }

    /**
     * Whether {@code cause} is open, or ended so recently that {@code alert} may only be looking back on it.
     *
     * @param ofRuleGroup whether {@code alert} is that of a user's rule or an objective
     */
    public static boolean isCurrent(AlertRecord cause, AlertRecord alert, boolean ofRuleGroup, long nowNanos) {
        return !cause.hasResolvedAt()
                || nowNanos - cause.getResolvedAt().getStateNanos() < lookBackNanos(alert, ofRuleGroup);
    }

    /** For how long an alert may still report a fault that has been repaired. */
    public static long lookBackNanos(AlertRecord alert, boolean ofRuleGroup) {
        if (ofRuleGroup) {
            return alert.getRule().equals(OBJECTIVE_RULE) ? OBJECTIVE_LOOK_BACK_NANOS : RULE_LOOK_BACK_NANOS;
        }
        return alert.getRule().equals(ERRORS_RULE) && !alert.hasUnjudgedSince() && !alert.hasClearSince()
                ? FAILURES_LOOK_BACK_NANOS
                : WINDOW_LOOK_BACK_NANOS;
    }
}
