package io.gossamer.cluster.platform;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The Debian package of the last release, which that release's own script packs. */
@NullMarked
public final class LastDeb {
    private LastDeb() {}

    /** A shell script that leaves the package in a new directory. */
    public static String script(Path directory) throws IOException {
        return """
                checkout='%s' output='%s'
                mkdir -p "$output/node/target" && cd "$output"
                git -c safe.directory='*' -C "$checkout" archive e4f21310 packaging | tar -x
                cp -a '%s' node/target/gossamer
                for part in share sbom.cdx.json THIRD-PARTY-NOTICES.txt; do cp -a "$checkout/node/target/gossamer/$part" node/target/gossamer; done
                packaging/build-deb "$output"
                rm -r node
                """.formatted(ClusterTest.checkout(), directory, PreviousRelease.V0_5.home());
    }
}
