package io.gossamer.metrics.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.proto.RemoteWriteSeries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdoptedBacklogTest {
    private static final String NAME = "../far away";
    private static final List<RemoteWriteSeries> SERIES = IntStream.range(0, Batch.SAMPLES + 500)
            .mapToObj(i -> RequestSplitterTest.series("a", i, 1))
            .toList();

    @TempDir
    Path directory;

    private boolean add(long bytesMax) throws IOException {
        return new AdoptedBacklog(directory, NAME).add("n1", SERIES::forEach, bytesMax);
    }

    private static List<RemoteWriteSeries> peek(AdoptedBacklog backlog) throws IOException {
        List<RemoteWriteSeries> series = new ArrayList<>();
        for (List<Batch.Payload> shard : backlog.peek().shards()) {
            series.addAll(RemoteWriteEncoder.decode(shard.get(0).body()));
        }
        return series;
    }

    @Test
    void requestsWaitForTheirDestinationUntilTheyAreSent() throws IOException {
        assertThat(List.of(add(8 << 20), add(8 << 20))).containsOnly(true);
        AdoptedBacklog.retain(directory, Set.of(NAME));
        AdoptedBacklog backlog = new AdoptedBacklog(directory, NAME);

        assertThat(new AdoptedBacklog(directory, "other").peek().shards()).isEmpty();
        assertThat(peek(backlog)).isEqualTo(SERIES.subList(0, Batch.SAMPLES)).isEqualTo(peek(backlog));
        backlog.advance();
        assertThat(peek(backlog)).isEqualTo(SERIES.subList(Batch.SAMPLES, SERIES.size()));
        backlog.advance();
        assertThat(backlog.peek().shards()).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aLackOfRoomAndDamageAreReported() throws IOException {
        assertThat(add(100)).isFalse();
        Files.writeString(directory.toFile().listFiles()[0].toPath(), "garbage");
        AdoptedBacklog backlog = new AdoptedBacklog(directory, NAME);

        assertThatThrownBy(backlog::peek).hasMessageContaining("damaged");
        assertThat(backlog.peek().shards()).isEmpty();
    }
}
