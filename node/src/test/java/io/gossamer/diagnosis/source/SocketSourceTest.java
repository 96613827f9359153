package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.SocketSample;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import org.junit.jupiter.api.Test;

class SocketSourceTest {
    private static SocketSample sample(long atMillis, int open, int lasting) {
        SocketSample.Builder sample = SocketSample.newBuilder().setAtMillis(atMillis);
        sample.addFlowsBuilder()
                .addCallers("php")
                .setAddress("/run/db.sock")
                .setOpen(open)
                .setLasting(lasting);
        sample.addFlowsBuilder()
                .addCallers("php")
                .setAddress("192.0.2.53")
                .setPort(53)
                .setLookups(lasting);
        return sample.build();
    }

    @Test
    void twoSamplesShowLastingConnectionsAndPendingLookups() {
        SocketSource source = new SocketSource("n1");
        source.add(sample(400_000, 0, 0));
        source.add(sample(605_000, 5, 0));
        source.add(sample(607_000, 5, 5));
        Facts facts = new Facts();
        source.observe(new Inquiry(600_000, 608_000), facts);
        assertThat(new Topology(facts).about(Entity.instance("n1", "php")))
                .extracting(Observation::kind)
                .contains(Observation.Kind.KEEPS_OPEN, Observation.Kind.LOOKS_UP);
    }
}
