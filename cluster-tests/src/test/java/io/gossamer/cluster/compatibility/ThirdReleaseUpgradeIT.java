package io.gossamer.cluster.compatibility;

import static io.gossamer.cluster.Cli.WAIT_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.PreviousRelease;
import io.gossamer.cluster.Witness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades a mesh of release 0.3. */
@Tag("extended")
class ThirdReleaseUpgradeIT extends StoredAnswersUpgradeBase {
    ThirdReleaseUpgradeIT() {
        super(PreviousRelease.V0_3);
    }

    @Test
    void whatTheReleaseStoredReadsTheSameInAMixedMesh() throws Exception {
        upgradeAndRollBackOneNode();
        assertNewSectionsOutlastChangesThrough(
                mesh.daemons().get(0), mesh.daemons().get(1));
    }

    /** The release leaves these sections out of each version that it writes, and the history holds 20 versions. */
    private void assertNewSectionsOutlastChangesThrough(DaemonProcess old, DaemonProcess upgraded) throws IOException {
        Path sections = Files.writeString(work.resolve("sections.yaml"), """
                api: {oidc: {issuer: 'https://127.0.0.1:%1$d', client_id: kept-client, client_secret: s, roles: {admin: [sre]}}}
                metrics:
                  rule_groups: [{name: kept-group, rules: [{record: kept, expr: sum(up)}]}]
                  scrape_configs: [{job_name: kept-job, static_configs: [{targets: ['127.0.0.1:%1$d']}]}]
                """.formatted(FreePorts.block()));
        Cli.ok(upgraded, "config apply " + sections);

        for (int change = 1; change <= 21; change++) {
            String receiver = "receiver-" + change;
            // A change is refused if a voter adds its own version at the same moment.
            String apply = "config apply " + receivers(receiver);
            Await.until(apply, WAIT_SECONDS, () -> Cli.at(old, apply).code() == 0);
            Cli.awaitOutput(upgraded, "config show", receiver);
            assertThat(Cli.ok(upgraded, "config show")).contains("kept-client", "kept-group", "kept-job");
        }
        assertThat(Cli.ok(old, "config history")).contains("keeps the sections");
        assertThat(Witness.status(upgraded).getMeshConfig()).contains("oidc", "rule_groups", "scrape_configs");
    }
}
