package io.gossamer.alerting.paging;

import io.gossamer.proto.AlertRecord;
import java.util.Optional;

/** What {@link Paging} decides for one alert and one receiver. */
public sealed interface Outcome {
    record Send() implements Outcome {}

    /** A silence, a drain, a mute time or an inhibit rule matches the alert, or it is part of another or no fault. */
    record Muted() implements Outcome {}

    /**
     * @param what completes "It waits for"
     * @param speaker the alert that is about to stand for it, with the victim that it has yet to name
     */
    record Held(long untilNanos, String what, Optional<Speaker> speaker) implements Outcome {}

    record Covered(AlertRecord by) implements Outcome {}

    record Speaker(String alertId, Victim victim) {}
}
