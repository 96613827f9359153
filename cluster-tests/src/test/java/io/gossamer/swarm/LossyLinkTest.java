package io.gossamer.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.NodeId;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LossyLinkTest {
    @Test
    void aLossBeginsATestWhoseProbesAreLostAsOften() {
        List<NodeId> targets =
                IntStream.range(0, 32).mapToObj(n -> new NodeId(1, n)).toList();
        int sent = 0;
        int lostForward = 0;
        for (int seed = 0; seed < 50; seed++) {
            LossyLink link = new LossyLink(targets.get(0), targets, 0.05, new Random(seed));
            for (int window = 0; window < 12; window++) {
                LossyLink.Window counts = link.nextWindow(10);
                sent += counts.detail().extraSent();
                lostForward += counts.detail().extraLostForward();
            }
        }
        assertThat(sent).isGreaterThan(50 * 60);
        assertThat((double) lostForward / sent).isBetween(0.04, 0.06);
    }
}
