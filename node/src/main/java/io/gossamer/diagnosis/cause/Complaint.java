package io.gossamer.diagnosis.cause;

import io.gossamer.diagnosis.locate.Trouble;
import io.gossamer.topology.Entity;
import io.gossamer.topology.ServiceId;
import java.util.Locale;

/**
 * A symptom, whatever raised it.
 *
 * @param id as in {@link Cause#shares}
 * @param service under which it is grouped
 * @param kind errors, latency or absence
 * @param loss from 0 to 1, as in {@link Cause#loss}
 * @param lossText such as "80% of requests to shop fail"
 */
public record Complaint(
        String id, ServiceId service, Entity entity, long onsetMillis, String kind, double loss, String lossText) {
    public Trouble trouble() {
        return new Trouble(Trouble.Kind.valueOf(kind.toUpperCase(Locale.ROOT)), onsetMillis);
    }
}
