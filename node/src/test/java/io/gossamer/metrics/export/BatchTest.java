package io.gossamer.metrics.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BatchTest {
    @Test
    void aSeriesThatFillsSeveralRequestsStaysInOneShard() {
        Batch batch = new Batch();
        batch.add(RequestSplitterTest.series("a", 1, 1));
        batch.add(RequestSplitterTest.series("a", 2, LongStream.range(0, 2_000).toArray()));
        batch.add(RequestSplitterTest.series("a", 2, 2_000, 2_001));
        batch.add(RequestSplitterTest.series("a", 3, LongStream.range(0, 1_999).toArray()));

        assertThat(batch.shards())
                .map(shard -> shard.stream().map(Batch.Payload::samples).toList())
                .containsExactly(List.of(1), List.of(2_000, 2), List.of(1_999));
    }
}
