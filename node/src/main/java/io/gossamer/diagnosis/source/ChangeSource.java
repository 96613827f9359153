package io.gossamer.diagnosis.source;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.Change;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Source;
import io.gossamer.topology.WorkloadName;
import java.util.List;

/** Observes deploys, upgraded packages and changed settings. A restart is often an effect, so it is no change. Sockets show it, unless only the workers are new. */
public record ChangeSource(List<Change> changes) implements Source {
    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        for (Change change : changes) {
            boolean ofWorkers = change.getKind().equals("restart") && change.containsLabels("workers");
            if (ofWorkers || !List.of("restart", "scale", "reboot").contains(change.getKind())) {
                long at = Timestamps.toMillis(change.getAt());
                Entity entity = !change.getService().isEmpty()
                        ? Entity.service(change.getService())
                        : !change.getProgram().isEmpty()
                                ? Entity.instance(change.getHost(), change.getProgram())
                                : Entity.host(change.getHost());
                Observation seen = Observation.of(
                                entity, ofWorkers ? Observation.Kind.STARTED : Observation.Kind.CHANGED, at, at)
                        .measuring(ofWorkers ? 2 : 1, 0)
                        .quoting(change.getSummary());
                String[] file = change.getSummary().split(" changed on ", 2);
                if (change.containsLabels("workload") && change.containsLabels("namespace")) {
                    facts.add(seen.pointingAt(Entity.service(WorkloadName.label(
                            change.getLabelsOrThrow("namespace"), change.getLabelsOrThrow("workload")))));
                } else if (file.length == 2 && file[0].startsWith("/")) {
                    facts.add(seen.pointingAt(Entity.endpoint(change.getHost(), file[0], 0)));
                } else {
                    facts.add(seen);
                }
            }
        }
    }
}
