package io.gossamer.network.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.LinkMeasures;
import io.gossamer.proto.Tier;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

final class WorstLinksTest {
    private static final int DEAD_HOST = 9;

    private final WorstLinks worst = new WorstLinks(node -> node.low() != DEAD_HOST);

    private void add(int to, LinkState state, double loss) {
        worst.add(new KnownLink(
                new LinkId(new NodeId(0, 0), new NodeId(0, to)),
                state,
                OptionalDouble.empty(),
                Tier.TIER_SUMMARY,
                OptionalDouble.empty(),
                () -> Optional.of(LinkMeasures.newBuilder().setLossRatio(loss).build()),
                ""));
    }

    @Test
    void theWorstComeFirstAndLinksOfADeadHostLast() {
        add(DEAD_HOST, LinkState.DOWN, 1);
        add(1, LinkState.UNKNOWN, 0);
        add(2, LinkState.DEGRADED, 0.05);
        add(3, LinkState.DEGRADED, 0.3);
        add(4, LinkState.DOWN, 1);
        add(5, LinkState.UP, 0);

        assertThat(worst.list())
                .extracting(link -> (int) link.link().to().low())
                .containsExactly(4, 3, 2, DEAD_HOST);
    }

    @Test
    void onlyFiveAreKept() {
        for (int to = 1; to <= 100; to++) {
            add(to, LinkState.DEGRADED, to / 100.0);
        }

        assertThat(worst.list())
                .extracting(link -> (int) link.link().to().low())
                .containsExactly(100, 99, 98, 97, 96);
    }
}
