package io.gossamer.telemetry.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.config.ConfigLoader;
import io.gossamer.core.environment.SystemClock;
import io.gossamer.core.rpc.Caller;
import io.gossamer.telemetry.config.TracingConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdmissionTest {
    private static final int MIB = 1 << 20;

    private final List<Runnable> thread = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final IngestQueue queue = new IngestQueue(8 * MIB, thread::add, nanos::get);

    @Test
    void aFloodLeavesRoomAndATurnForAnotherSender() {
        List<String> served = new ArrayList<>();
        List<CompletableFuture<Boolean>> flood = Stream.generate(
                        () -> queue.admitAndSubmit("flood", MIB, () -> served.add("flood")))
                .limit(10)
                .toList();
        queue.admitAndSubmit("modest", 3 * MIB, () -> served.add("modest"));
        assertThat(flood)
                .filteredOn(CompletableFuture::isCompletedExceptionally)
                .hasSize(6);
        thread.forEach(Runnable::run);
        assertThat(served).containsExactly("flood", "modest", "flood", "flood", "flood");
        assertThat(queue.heldBytes()).isZero();
    }

    @Test
    void aStaleBacklogIsRefusedInsteadOfStoredTooLate() {
        CompletableFuture<Boolean> first = queue.admitAndSubmit("flood", 1, () -> true);
        CompletableFuture<Boolean> second = queue.admitAndSubmit("flood", 1, () -> true);
        nanos.addAndGet(Duration.ofSeconds(9).toNanos());
        thread.forEach(Runnable::run);
        assertThat(first).isCompletedWithValue(true);
        assertThatThrownBy(second::join).hasMessageContaining("retry later");
    }

    @Test
    void otherHostsNeedToBeInAnAllowedNetwork(@TempDir Path directory) throws Exception {
        TracingConfig config = ConfigLoader.load(
                        Optional.empty(), Map.of(), Map.of("tracing.allow_from", "[172.17.0.0/16]"))
                .section(TracingConfig.SECTION);
        IngestGate gate = new IngestGate(
                () -> config,
                new StoreHolder(directory, config::limits, new SystemClock(), () -> {}),
                queue,
                new IngestCounters(new SimpleMeterRegistry(), new SystemClock()),
                Optional::empty);
        Function<String, Caller> from =
                address -> Caller.of(new InetSocketAddress(address, 1), new InetSocketAddress("192.0.2.1", 2));
        List.of("127.0.0.1", "::1", "192.0.2.1", "172.17.0.9")
                .forEach(address -> gate.admit(from.apply(address)).release());
        assertThatThrownBy(() -> gate.admit(from.apply("192.0.2.2")))
                .hasMessageContaining("192.0.2.2")
                .hasMessageContaining("tracing.allow_from");
    }

    @Test
    void onKubernetesOnlyTheNodesPodsAreAdmitted(@TempDir Path directory) throws Exception {
        TracingConfig config =
                ConfigLoader.load(Optional.empty(), Map.of(), Map.of()).section(TracingConfig.SECTION);
        IngestGate gate = new IngestGate(
                () -> config,
                new StoreHolder(directory, config::limits, new SystemClock(), () -> {}),
                queue,
                new IngestCounters(new SimpleMeterRegistry(), new SystemClock()),
                () -> Optional.of(address -> address.getHostAddress().equals("10.244.1.7")));
        Function<String, Caller> from =
                address -> Caller.of(new InetSocketAddress(address, 1), new InetSocketAddress("192.0.2.1", 2));
        gate.admit(from.apply("10.244.1.7")).release();
        assertThatThrownBy(() -> gate.admit(from.apply("10.244.2.7")))
                .hasMessageContaining("10.244.2.7 is not accepted");
    }

    @Test
    void theQueueIsBehindWhileARequestWaitsAndForAWhileAfterARefusal() {
        queue.admitAndSubmit("shop", 1, () -> true);
        assertThat(queue.isBehind()).isFalse();
        nanos.addAndGet(Duration.ofSeconds(3).toNanos());
        assertThat(queue.isBehind()).isTrue();
        thread.forEach(Runnable::run);
        assertThat(queue.isBehind()).isFalse();

        assertThat(queue.admitAndSubmit("shop", 9 * MIB, () -> true)).isCompletedExceptionally();
        assertThat(queue.isBehind()).isTrue();
        nanos.addAndGet(Duration.ofSeconds(6).toNanos());
        assertThat(queue.isBehind()).isFalse();
    }
}
