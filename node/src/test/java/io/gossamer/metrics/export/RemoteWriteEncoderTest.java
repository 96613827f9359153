package io.gossamer.metrics.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.promql.model.Buckets;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.proto.RemoteWriteSeries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemoteWriteEncoderTest {
    private final Samples samples = new Samples();

    private Optional<RemoteWriteSeries> encode(boolean histograms) {
        return RemoteWriteEncoder.series(
                Labels.of("__name__", "x", "site", "own"),
                samples,
                new RemoteWriteConfig.Destination(null, Duration.ZERO, Map.of(), histograms, null, List.of()),
                Map.of("site", "eu", "env", "prod"));
    }

    @Test
    void gapsBetweenBucketsBecomeOffsetsOfSpans() {
        Buckets.Builder buckets = new Buckets.Builder();
        buckets.add(-2, 1);
        buckets.add(-1, 2);
        buckets.add(4, 3);
        samples.add(5, new Histogram(0, 6, 40, 0, 0, buckets.build(), Buckets.NONE, List.of(), Histogram.Hint.UNKNOWN));

        RemoteWriteSeries.Histogram sent = encode(true).orElseThrow().getHistograms(0);

        assertThat(sent.getPositiveSpansList())
                .map(span -> span.getOffset() + "+" + span.getLength())
                .containsExactly("-2+2", "4+1");
        assertThat(sent.getPositiveCountsList()).containsExactly(1.0, 2.0, 3.0);
        assertThat(encode(false)).isEmpty();
    }

    @Test
    void ownLabelsAndStaleMarkersSurvive() throws Exception {
        samples.add(5, Samples.STALE);

        RemoteWriteSeries sent =
                RemoteWriteSeries.parseFrom(encode(true).orElseThrow().toByteString());

        assertThat(sent.getLabelsList()).map(RemoteWriteSeries.Label::getValue).containsExactly("x", "prod", "own");
        assertThat(Samples.isStale(sent.getSamples(0).getValue())).isTrue();
    }
}
