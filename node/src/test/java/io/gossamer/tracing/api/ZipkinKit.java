package io.gossamer.tracing.api;

import static org.awaitility.Awaitility.await;

import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.proto.ServiceNamesRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.TelemetryModule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import zipkin2.storage.ITAutocompleteTags;
import zipkin2.storage.ITDependencies;
import zipkin2.storage.ITDependenciesHeavy;
import zipkin2.storage.ITServiceAndSpanNames;
import zipkin2.storage.ITSpanStore;
import zipkin2.storage.ITSpanStoreHeavy;
import zipkin2.storage.ITTraces;
import zipkin2.storage.StorageComponent;

/**
 * Zipkin's storage test kit, through the HTTP API of whole daemons. {@code ITSearchEnabledFalse} and {@code ITStrictTraceIdFalse} are left
 * out: search cannot be turned off, and trace ids are always compared in full.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ZipkinKit {
    private final int size;
    private final List<EmbeddedNode> nodes = new ArrayList<>();

    ZipkinKit(int size) {
        this.size = size;
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        // No second copies: one could arrive after the stores were cleared for the next test.
        Map<String, String> settings =
                new HashMap<>(Map.of("tracing.autocomplete_keys", "http.host", "tracing.keep.per_minute", "0"));
        for (int i = 1; i <= size; i++) {
            nodes.add(EmbeddedNode.start(directory, "n" + i, settings));
            settings.put("network.join", "127.0.0.1:" + nodes.get(0).ports().gossip());
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() -> nodes.stream()
                        .map(node -> node.module(TraceQueryModule.class)
                                .queries()
                                .serviceNames(ServiceNamesRequest.getDefaultInstance())
                                .getCoverage())
                        .allMatch(coverage -> coverage.getAsked() == size && coverage.getMissingCount() == 0));
    }

    @AfterAll
    void stop() {
        nodes.stream()
                .map(node -> CompletableFuture.runAsync(node::close, task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private StorageComponent.Builder builder() {
        return new ZipkinHttpStorage(
                        nodes.stream().map(node -> node.ports().http()).toList())
                .builder();
    }

    private void clearStores() throws StorageException {
        for (EmbeddedNode node : nodes) {
            Optional<TraceStore> store = node.module(TelemetryModule.class).store();
            if (store.isPresent()) {
                store.get().clear();
            }
            node.module(TraceQueryModule.class).queries().services().clearCache();
        }
    }

    @Nested
    final class Traces extends ITTraces<ZipkinHttpStorage> {
        @Override
        protected StorageComponent.Builder newStorageBuilder(TestInfo test) {
            return builder();
        }

        @Override
        protected void clear() throws StorageException {
            clearStores();
        }
    }

    @Nested
    final class SpanStore extends ITSpanStore<ZipkinHttpStorage> {
        @Override
        protected StorageComponent.Builder newStorageBuilder(TestInfo test) {
            return builder();
        }

        @Override
        protected void clear() throws StorageException {
            clearStores();
        }
    }

    @Nested
    final class SpanStoreHeavy extends ITSpanStoreHeavy<ZipkinHttpStorage> {
        @Override
        protected StorageComponent.Builder newStorageBuilder(TestInfo test) {
            return builder();
        }

        @Override
        protected void clear() throws StorageException {
            clearStores();
        }
    }

    @Nested
    final class ServiceAndSpanNames extends ITServiceAndSpanNames<ZipkinHttpStorage> {
        @Override
        protected StorageComponent.Builder newStorageBuilder(TestInfo test) {
            return builder();
        }

        @Override
        protected void clear() throws StorageException {
            clearStores();
        }
    }

    @Nested
    final class Dependencies extends ITDependencies<ZipkinHttpStorage> {
        @Override
        protected StorageComponent.Builder newStorageBuilder(TestInfo test) {
            return builder();
        }

        @Override
        protected void clear() throws StorageException {
            clearStores();
        }
    }

    @Nested
    final class DependenciesHeavy extends ITDependenciesHeavy<ZipkinHttpStorage> {
        @Override
        protected StorageComponent.Builder newStorageBuilder(TestInfo test) {
            return builder();
        }

        @Override
        protected void clear() throws StorageException {
            clearStores();
        }
    }

    @Nested
    final class AutocompleteTags extends ITAutocompleteTags<ZipkinHttpStorage> {
        @Override
        protected StorageComponent.Builder newStorageBuilder(TestInfo test) {
            return builder();
        }

        @Override
        protected void clear() throws StorageException {
            clearStores();
        }
    }
}
