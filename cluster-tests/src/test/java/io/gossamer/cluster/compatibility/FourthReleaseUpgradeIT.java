package io.gossamer.cluster.compatibility;

import io.gossamer.cluster.PreviousRelease;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades a mesh of release 0.4. */
@Tag("extended")
class FourthReleaseUpgradeIT extends StoredAnswersUpgradeBase {
    FourthReleaseUpgradeIT() {
        super(PreviousRelease.V0_4);
    }

    @Test
    void whatTheReleaseStoredReadsTheSameInAMixedMesh() throws Exception {
        upgradeAndRollBackOneNode();
    }
}
