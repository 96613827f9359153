package io.gossamer.cluster.platform;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The Debian package of a release, which that release's own script packs. */
@NullMarked
public enum ReleasedDeb {
    /** Its configuration is a conffile. */
    V0_4(PreviousRelease.V0_4, "7e6e3354"),
    V0_5(PreviousRelease.V0_5, "e4f21310");

    private final PreviousRelease release;
    private final String commit;

    ReleasedDeb(PreviousRelease release, String commit) {
        this.release = release;
        this.commit = commit;
    }

    /** A shell script that leaves the package in a new directory. */
    public String script(Path directory) throws IOException {
        return """
                checkout='%s' output='%s'
                mkdir -p "$output/node/target" && cd "$output"
                git -c safe.directory='*' -C "$checkout" archive %s packaging | tar -x
                cp -a '%s' node/target/gossamer
                for part in share sbom.cdx.json THIRD-PARTY-NOTICES.txt; do cp -a "$checkout/node/target/gossamer/$part" node/target/gossamer; done
                packaging/build-deb "$output"
                rm -r node
                """.formatted(ClusterTest.checkout(), directory, commit, release.home());
    }
}
