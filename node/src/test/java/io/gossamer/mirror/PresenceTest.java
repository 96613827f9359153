package io.gossamer.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PresenceTest {
    @Test
    void aForgottenNodeIsNamedUntilItsPartnerMustKnow(@TempDir Path directory) throws Exception {
        SimulatedMesh mesh = new SimulatedMesh(directory, 1, host -> List.of());
        try {
            List.of("n1", "n2", "n3").forEach(name -> mesh.add(name, "zone"));
            Presence presence = mesh.hosts.get(0).presence;
            SimulatedMesh.Host victim = mesh.hosts.get(1);
            assertThat(presence.justDeparted()).isEmpty();

            victim.kill();
            victim.forget();
            assertThat(presence.justDeparted()).containsExactly(victim.id.toString());

            mesh.run(31);
            assertThat(presence.justDeparted()).isEmpty();
        } finally {
            mesh.close();
        }
    }
}
