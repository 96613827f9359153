package io.gossamer.telemetry.keep;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceStore;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopySourcesTest {
    @Test
    void recordsAreAdoptedOnlyWhenTheirOtherHolderStaysAway(@TempDir Path directory) throws Exception {
        try (TraceStore store = TraceStore.open(directory, StoreLimits.DEFAULT, () -> 1)) {
            CopySources sources = new CopySources();
            sources.received(store, "origin", "holder");
            assertThat(sources.holders(store)).containsExactly("holder");
            sources.adoptFrom(store, "origin");
            assertThat(sources.pending(store)).isEmpty();
            sources.adoptFrom(store, "holder");
            assertThat(sources.pending(store)).containsExactly("origin");

            sources.received(store, "origin", "third");
            assertThat(new CopySources().pending(store)).as("after a restart").containsExactly("origin");
            sources.markCopied(store);
            assertThat(sources.pending(store)).isEmpty();
            sources.copyAgain(store);
            assertThat(sources.pending(store)).containsExactly("origin");

            sources.received(store, "origin", "origin");
            assertThat(sources.pending(store)).isEmpty();
        }
    }
}
