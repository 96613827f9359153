package io.gossamer.host.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.inventory.Pods;
import io.gossamer.proto.SocketSample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostgresLocksTest {
    private FakeHost host;
    private SocketSampler sampler;

    private Optional<SocketSample.Lock> sample(long atMillis, String... sessions) throws IOException {
        for (int i = 0; i < sessions.length; i++) {
            host.write((11 + i) + "/cmdline", "postgres: 15/main: app shop " + sessions[i] + "\0\0\0");
        }
        return sampler
                .sample(host.tracker.servers(), (states, each) -> {}, List.of(), List.of(), atMillis)
                .getInstancesList()
                .stream()
                .filter(SocketSample.Instance::hasLock)
                .map(SocketSample.Instance::getLock)
                .findFirst();
    }

    @Test
    void theHolderIsTheOldestSessionThatNeitherIdlesNorWaits(@TempDir Path root) throws IOException {
        host = new FakeHost(root);
        host.server(10, "postgres", 70, 5432);
        for (int pid = 11; pid <= 14; pid++) {
            host.worker(pid, 10, "postgres", 70);
        }
        host.pass(20);
        sampler = host.sampler(Pods.NONE, new SocketLimits());
        String holder = "10.0.0.7(51002) idle in transaction";
        String idle = "::1(40000) idle";

        assertThat(sample(1_000, idle, holder, "[local] idle", idle)).isEmpty();
        assertThat(sample(2_000, idle, holder, "[local] SELECT", "::1(40002) ALTER TABLE waiting"))
                .as("a wait may be over in a moment")
                .isEmpty();
        assertThat(sample(3_000, idle, holder, "[local] SELECT", "::1(40002) ALTER TABLE waiting"))
                .contains(SocketSample.Lock.newBuilder()
                        .setWaiting(1)
                        .setHolderAddress("10.0.0.7")
                        .setHolderPort(51_002)
                        .setActivity("idle in transaction")
                        .setSinceMillis(1_000)
                        .build());
        assertThat(sample(4_000, idle, holder, "[local] SELECT", idle)).isEmpty();
    }
}
