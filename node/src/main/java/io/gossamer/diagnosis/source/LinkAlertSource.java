package io.gossamer.diagnosis.source;

import io.gossamer.diagnosis.incident.NetworkAlerts;
import io.gossamer.proto.AlertRecord;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Source;
import java.util.Collection;
import java.util.List;

/** Observes lossy and slow links from the open alerts, also those that are only pending. */
public record LinkAlertSource(Collection<AlertRecord> alerts) implements Source {
    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        for (AlertRecord alert : alerts) {
            List<String> ends = NetworkAlerts.nodes(alert);
            if (NetworkAlerts.isDegradation(alert) && !alert.hasClearSince() && !ends.isEmpty()) {
                Entity entity = ends.size() == 1 ? Entity.host(ends.get(0)) : Entity.link(ends.get(0), ends.get(1));
                facts.add(Observation.of(
                                entity,
                                Observation.Kind.DEGRADED,
                                alert.getPendingAt().getWallUnixMillis(),
                                inquiry.nowMillis())
                        .quoting(alert.getSummary()));
            }
        }
    }
}
