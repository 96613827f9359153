package io.gossamer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.ProgramsReply;
import io.gossamer.proto.ServiceStatsReply;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class BlindSpotOutputTest {
    private static ProgramsReply twoHosts(String kind) {
        ProgramsReply.Builder reply = ProgramsReply.newBuilder();
        for (String node : List.of("a", "b")) {
            reply.addHostsBuilder()
                    .setNode(node)
                    .addNotes("Old kernel.")
                    .addProgramsBuilder()
                    .setName("nginx")
                    .addBlindSpotsBuilder()
                    .setKind(kind);
        }
        return reply.build();
    }

    private static RecordingTerminal run(InMemoryMeshServer mesh, String command) {
        RecordingTerminal run = new RecordingTerminal().run(command, "--at", mesh.at());
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    @Test
    void servicesPointsToProgramsOnlyWhenLogsAreUnreadable() {
        try (InMemoryMeshServer mesh = new InMemoryMeshServer()) {
            mesh.answer("ServiceStats", ServiceStatsReply.getDefaultInstance());
            assertThat(run(mesh, "services").err()).as("an older daemon").isEmpty();
            mesh.answer("Programs", twoHosts("no_durations"));
            assertThat(run(mesh, "services").err()).isEmpty();
            mesh.answer("Programs", twoHosts("unreadable"));
            assertThat(run(mesh, "services").err()).contains("logs of nginx cannot be read", "gossamer programs");
        }
    }

    @Test
    void hostsShareANote() {
        try (InMemoryMeshServer mesh = new InMemoryMeshServer()) {
            mesh.answer("Programs", twoHosts("no_log"));
            assertThat(run(mesh, "programs").out())
                    .contains("a, b: Old kernel.")
                    .containsOnlyOnce("Old kernel.");
        }
    }
}
