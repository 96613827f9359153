package io.gossamer.network.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.metrics.MetricsRegistry;
import io.gossamer.proto.LinkMeasures;
import io.gossamer.proto.LinkState;
import io.gossamer.proto.LinkStatus;
import io.gossamer.proto.NodeRef;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkSeriesTest {
    private static String scrape(boolean enabled) {
        LinkStatus link = LinkStatus.newBuilder()
                .setFrom(NodeRef.newBuilder().setName("n1"))
                .setTo(NodeRef.newBuilder().setName("n\"2\\"))
                .setState(LinkState.LINK_UP)
                .setMeasures(LinkMeasures.newBuilder().setLossRatio(0.25).setRttP50Seconds(0.004))
                .build();
        try (MetricsRegistry metrics = new MetricsRegistry()) {
            new LinkSeries(metrics.meters(), enabled, metrics.tally()).refresh(() -> List.of(link));
            return metrics.scrape();
        }
    }

    @Test
    void linksAreExportedOnlyWhenEnabled() {
        assertThat(scrape(false)).doesNotContain("gossamer_link_");
        String labels = "{from=\"n1\",to=\"n\\\"2\\\\\"}";
        assertThat(scrape(true))
                .contains(
                        "gossamer_link_loss_ratio" + labels + " 0.25",
                        "gossamer_link_rtt_p50_seconds" + labels + " 0.004",
                        "gossamer_link_up" + labels + " 1.0");
    }
}
