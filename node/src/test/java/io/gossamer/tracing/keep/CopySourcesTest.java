package io.gossamer.tracing.keep;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceStore;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopySourcesTest {
    @Test
    void recordsAreAdoptedOnlyWhenTheirOtherHolderStaysAway(@TempDir Path directory) throws Exception {
        try (TraceStore store = TraceStore.open(directory, StoreLimits.DEFAULT, () -> 1)) {
            CopySources sources = new CopySources();
            sources.received(store, "origin", "holder");
            assertThat(sources.adopt(store, Set.of(), 0, 10)).isEmpty();
            assertThat(sources.adopt(store, Set.of("holder"), 20, 10)).isEmpty();
            assertThat(sources.adopt(store, Set.of(), 30, 10)).isEmpty();
            assertThat(sources.adopt(store, Set.of(), 41, 10)).containsExactly("origin");

            sources.received(store, "origin", "third");
            assertThat(new CopySources().adopt(store, Set.of("third"), 0, 10))
                    .as("after a restart")
                    .containsExactly("origin");
            sources.markCopied(store);
            assertThat(sources.adopt(store, Set.of(), 100, 10)).isEmpty();
            sources.copyAgain(store);
            assertThat(sources.adopt(store, Set.of(), 100, 10)).containsExactly("origin");

            sources.received(store, "origin", "origin");
            assertThat(sources.adopt(store, Set.of("origin"), 200, 10)).isEmpty();
        }
    }
}
