package io.gossamer.metrics.ingest;

import static io.gossamer.metrics.PrometheusClient.compress;
import static io.gossamer.metrics.PrometheusClient.encode;
import static io.gossamer.metrics.PrometheusClient.sample;
import static io.gossamer.metrics.PrometheusClient.series;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.metrics.RecordingSink;
import io.gossamer.promql.model.Samples;
import io.gossamer.proto.RemoteWriteSeries;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RemoteWriteDecoderTest {
    private static byte[] request() throws IOException {
        RemoteWriteSeries.Builder histograms = series("__name__", "h");
        RemoteWriteSeries.Histogram.Builder spread = histograms
                .addHistogramsBuilder()
                .setTimestamp(1)
                .setCountInt(9)
                .setSum(2)
                .setZeroCountInt(1);
        spread.addPositiveSpansBuilder().setOffset(-1).setLength(2);
        spread.addPositiveSpansBuilder().setOffset(2).setLength(1);
        spread.addAllPositiveDeltas(List.of(3L, -1L, 1L));
        histograms
                .addHistogramsBuilder()
                .setTimestamp(2)
                .setSchema(-53)
                .setCountFloat(1.5)
                .addCustomValues(7)
                .addPositiveCounts(1.5)
                .addPositiveSpansBuilder()
                .setOffset(1)
                .setLength(1);
        histograms.addHistogramsBuilder().setTimestamp(3).setSum(Samples.STALE);
        histograms.addHistogramsBuilder().setTimestamp(4).setSchema(-20);
        return encode(
                series("z", "1", "empty", "", "__name__", "a")
                        .addSamples(sample(1, 0.5))
                        .addSamples(sample(2, Samples.STALE))
                        .build(),
                histograms.build());
    }

    @Test
    void readsSamplesHistogramsAndStaleMarkers() throws Exception {
        RecordingSink sink = new RecordingSink();

        RemoteWriteDecoder.read(compress(request()), sink);

        assertThat(sink.lines)
                .containsExactly(
                        "a{z=\"1\"} 0.5 @1",
                        "a{z=\"1\"} stale @2",
                        "h{} {count:9, sum:2, [-0,0]:1, (0.25,0.5]:3, (0.5,1]:2, (4,8]:3} @1",
                        "h{} {count:1.5, sum:0, (7,+Inf]:1.5} @2",
                        "h{} stale @3",
                        "h{} invalid @4");
    }

    @Test
    void damagedRequestsAreReadOrRefused() throws Exception {
        Random random = new Random(1);
        int refused = 0;
        for (int i = 0; i < 10_000; i++) {
            byte[] bytes = i % 2 == 0 ? request() : compress(request());
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            try {
                RemoteWriteDecoder.read(i % 2 == 0 ? compress(bytes) : bytes, new RecordingSink());
            } catch (IOException malformed) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1_000, 9_900);
    }
}
