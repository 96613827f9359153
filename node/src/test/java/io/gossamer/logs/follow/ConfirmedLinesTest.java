package io.gossamer.logs.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.gossamer.telemetry.TelemetryModule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class ConfirmedLinesTest {
    /** Without the mark, queries would still be right, but would parse every line again. */
    @Test
    void aDaemonMarksTheLinesWhoseFieldsAQueryMayUse(@TempDir Path directory) throws Exception {
        Path file = Files.createFile(directory.resolve("shop.log"));
        List<LogEntry> stored = new CopyOnWriteArrayList<>();
        try (EmbeddedNode node =
                EmbeddedNode.start(directory, "n1", Map.of("host.logs.files", "[{path: '" + file + "'}]"))) {
            node.module(TelemetryModule.class).hostLogs().subscribe(stored::addAll);
            await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(directory.resolve("n1/log-positions")));

            Files.write(
                    file,
                    List.of("{\"msg\":\"paid\",\"status\":200}", "{\"msg\":\"paid\",\"status\":200,\"status\":500}"));

            await().atMost(Duration.ofMinutes(1)).until(() -> stored.size() == 2);
            assertThat(stored)
                    .map(entry -> FollowedLines.areConfirmed(entry.origin()))
                    .containsExactly(true, false);
        }
    }
}
