package io.gossamer.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class SecondCopiesTest {
    private final List<EmbeddedNode> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.stream()
                .map(node -> CompletableFuture.runAsync(node::close, task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    @Test
    void theRecordsOfALostHostGetASecondCopyAgain(@TempDir Path directory) throws Exception {
        // A node is given up after a hundredth of this.
        Map<String, String> settings = new HashMap<>(Map.of("tracing.keep.retention", "90s"));
        for (int i = 1; i <= 3; i++) {
            nodes.add(EmbeddedNode.start(directory, "n" + i, settings));
            settings.put("network.join", "127.0.0.1:" + nodes.get(0).ports().gossip());
        }
        SpanRecord failed = Fixtures.span(1, 1, true);
        Fixtures.export(nodes.get(2), failed);
        await().atMost(Duration.ofMinutes(1)).until(() -> copies().size() >= 2);

        nodes.remove(2).close();

        await().atMost(Duration.ofMinutes(1)).until(() -> copies().size() == 2);
        assertThat(copies())
                .containsOnly(failed)
                .allMatch(copy -> copy.origin().node().equals("n3"));
    }

    private List<SpanRecord> copies() throws Exception {
        List<SpanRecord> copies = new ArrayList<>();
        for (EmbeddedNode node : nodes) {
            copies.addAll(Fixtures.stored(node, Tier.KEPT, 1));
        }
        return copies;
    }
}
