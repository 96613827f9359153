package io.gossamer.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Real processes and sockets in this machine's {@code /proc}. */
@EnabledOnOs(OS.LINUX)
class LocalProcessesTest {
    private final Processes processes = new LocalProcesses(Path.of("/proc"));

    private static Origin sender(Map<String, String> attributes) {
        Resource.Builder resource = Resource.newBuilder();
        attributes.forEach((key, value) -> resource.addAttributes(Attributes.of(key, value)));
        return new Origin(resource.build(), "", InstrumentationScope.getDefaultInstance(), "");
    }

    @Test
    void aProcessIsFollowedByItsIdUnlessThatBelongsToAnotherProgramOrHost() throws Exception {
        Process child = new ProcessBuilder("sh", "-c", "echo started; read line").start();
        try {
            assertThat(child.getInputStream().read()).isPositive();
            String pid = Long.toString(child.pid());
            Supplier<Silence.Process> own =
                    processes.watch(sender(Map.of("process.pid", pid, "process.executable.path", "/bin/sh")), -1);
            Supplier<Silence.Process> other =
                    processes.watch(sender(Map.of("process.pid", pid, "process.executable.name", "node")), -1);
            Supplier<Silence.Process> remote = processes.watch(
                    sender(Map.of(
                            "process.pid", pid, "process.executable.name", "sh", "host.name", "elsewhere.example")),
                    -1);
            assertThat(own.get()).isEqualTo(Silence.Process.PROCESS_RUNNING);

            child.destroyForcibly().waitFor();
            assertThat(own.get()).isEqualTo(Silence.Process.PROCESS_EXITED);
            assertThat(List.of(other.get(), remote.get())).containsOnly(Silence.Process.PROCESS_UNKNOWN);
        } finally {
            child.destroyForcibly();
        }
    }

    @Test
    void aSenderWithoutAProcessIdIsFollowedByItsPort() throws Exception {
        Supplier<Silence.Process> state;
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            state = processes.watch(sender(Map.of()), server.getLocalPort());
            assertThat(state.get()).isEqualTo(Silence.Process.PROCESS_RUNNING);
            try (Socket waiting = new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort())) {
                assertThat(waiting.isConnected()).isTrue();
                assertThat(state.get()).isEqualTo(Silence.Process.PROCESS_FROZEN);
            }
        }
        assertThat(state.get()).isEqualTo(Silence.Process.PROCESS_EXITED);
    }
}
