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
    V0_4(PreviousRelease.V0_4, "7e6e3354", Packer.BUILD_DEB),
    V0_5(PreviousRelease.V0_5, "e4f21310", Packer.BUILD_DEB),
    /** It holds a Java runtime. */
    V0_6(PreviousRelease.V0_6, "cb51ddba", Packer.BUILD);

    /** The paths that a release's script needs from its commit, and the commands that leave the package in the current directory. */
    private enum Packer {
        BUILD_DEB("packaging", "packaging/build-deb \"$PWD\""),

        /** The script's other packages are left out, because they take most of its time. */
        BUILD("packaging node/src/main/distribution/tools", """
                sed -i '/^pack_tarball$/d; /^pack_rpm$/d; /^ln .*tar.gz/d' packaging/build
                packaging/build --no-compile
                mv node/target/packages/*.deb .""");

        private final String paths;
        private final String commands;

        Packer(String paths, String commands) {
            this.paths = paths;
            this.commands = commands;
        }
    }

    private final PreviousRelease release;
    private final String commit;
    private final Packer packer;

    ReleasedDeb(PreviousRelease release, String commit, Packer packer) {
        this.release = release;
        this.commit = commit;
        this.packer = packer;
    }

    /** A shell script that leaves the package in a new directory. */
    public String script(Path directory) throws IOException {
        return """
                checkout='%s' output='%s'
                mkdir -p "$output/node/target" && cd "$output"
                git -c safe.directory='*' -C "$checkout" archive %s %s | tar -x
                cp -a '%s' node/target/gossamer
                for part in share sbom.cdx.json THIRD-PARTY-NOTICES.txt; do cp -a "$checkout/node/target/gossamer/$part" node/target/gossamer; done
                %s
                rm -r node
                """.formatted(ClusterTest.checkout(), directory, commit, packer.paths, release.home(), packer.commands);
    }
}
