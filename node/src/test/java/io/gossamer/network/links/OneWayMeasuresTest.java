package io.gossamer.network.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.DelayRise;
import io.gossamer.model.LinkDetail;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.model.PathTraits;
import io.gossamer.model.ProbeCounts;
import io.gossamer.model.Quantiles;
import io.gossamer.proto.LinkMeasures;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OneWayMeasuresTest {
    /** A round trip of 52 ms on a link that usually takes 2 ms. */
    private static LinkMeasures measures(DelayRise rise, boolean kernelStamps) {
        long rtt = 52_000_000;
        return LinkMeasuresWords.of(new LinkSummary(
                new LinkId(new NodeId(1, 1), new NodeId(2, 2)),
                1,
                new LinkSummary.Window(0, 10_000),
                new ProbeCounts(10, 10, 0, OptionalInt.of(0), OptionalInt.of(0), 0, 0, 0),
                Optional.of(new Quantiles(rtt, rtt, OptionalLong.empty(), OptionalLong.empty(), rtt)),
                Optional.empty(),
                OptionalLong.of(2_000_000),
                LinkState.DEGRADED,
                0,
                false,
                kernelStamps,
                new PathTraits(rise, Optional.empty()),
                LinkDetail.NONE));
    }

    @ParameterizedTest
    @CsvSource({
        "FORWARD, forward, 0.051, 0.001",
        "REVERSE, reverse, 0.001, 0.051",
        "BOTH, both, 0.026, 0.026",
        "UNKNOWN, '', 0.026, 0.026"
    })
    void anAddedDelayGoesToTheSlowerWay(DelayRise rise, String slower, double forward, double reverse) {
        assertThat(measures(rise, true))
                .extracting(LinkMeasures::getSlower, LinkMeasures::getForwardSeconds, LinkMeasures::getReverseSeconds)
                .containsExactly(slower, forward, reverse);
    }

    @Test
    void withoutKernelStampsNoWayIsKnown() {
        assertThat(measures(DelayRise.UNKNOWN, false).hasForwardSeconds()).isFalse();
    }
}
