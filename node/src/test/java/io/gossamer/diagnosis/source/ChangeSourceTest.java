package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.Change;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeSourceTest {
    @Test
    void aRolloutDoesNotBelongToANamesakeInAnotherNamespace() {
        Entity staging = Entity.instance("n1", "staging/printer");
        Entity live = Entity.instance("n1", "live/printer");
        Facts facts = new Facts();
        List.of(staging, live).forEach(each -> facts.add(each, Edge.Kind.INSTANCE_OF, Entity.service("printer"), 1));
        Change rollout = Change.newBuilder()
                .setKind("deploy")
                .setService("printer")
                .setSummary("staging/printer began rolling out revision 2")
                .putLabels("namespace", "staging")
                .putLabels("workload", "printer")
                .build();
        new ChangeSource(List.of(rollout)).observe(Inquiry.EVER, facts);

        Topology topology = new Topology(facts);
        assertThat(topology.about(staging)).extracting(Observation::quotation).containsExactly(rollout.getSummary());
        assertThat(topology.about(live)).isEmpty();
    }
}
