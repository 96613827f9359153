package io.gossamer.alerting.paging;

import io.gossamer.proto.AlertRecord;

/**
 * Who is hurt according to an alert. Another alert can stand for it only by naming them.
 *
 * @param text what that alert then says, such as "99% of requests to blog fail"
 * @param onsetNanos when it began, in replicated time
 * @param usersAffected whether users' requests are lost, which makes a late onset a new outage
 */
public record Victim(String name, String text, long onsetNanos, boolean usersAffected) {
    /** The alert in its own words. */
    public static Victim of(AlertRecord alert) {
        return new Victim(
                alert.getId(), alert.getSummary(), alert.getPendingAt().getStateNanos(), false);
    }
}
