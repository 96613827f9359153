package io.gossamer.cluster.platform;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.Files;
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

        /** The script's other packages and its compression are left out, because they take most of its time. */
        BUILD("packaging node/src/main/distribution/tools", """
                sed -i '/^pack_tarball$/d; /^pack_rpm$/d; /^ln .*tar.gz/d; s/-Zgzip -z6/-Znone/' packaging/build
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
        return "install -D -m 644 -t '%s' '%s'".formatted(directory, file());
    }

    /** Packs the package on first use, and keeps it in {@code CI_TOOLS} for as long as the commands stay the same. */
    private Path file() throws IOException {
        Path checkout = ClusterTest.checkout();
        String script = """
                [ ! -e "$deb" ] || exit 0
                work=$(mktemp -d "$deb.XXXXXX")
                trap 'rm -rf "$work"' EXIT
                mkdir -p "$work/node/target" && cd "$work"
                git -c safe.directory='*' -C "$checkout" archive %s %s | tar -x
                cp -a '%s' node/target/gossamer
                for part in share sbom.cdx.json THIRD-PARTY-NOTICES.txt; do cp -a "$checkout/node/target/gossamer/$part" node/target/gossamer; done
                %s
                mv ./*.deb "$deb"
                """.formatted(commit, packer.paths, release.home(), packer.commands);
        Path cache = Path.of(System.getenv().getOrDefault("CI_TOOLS", checkout + "/target"), "releases");
        Path deb = Files.createDirectories(cache).resolve("%s-%08x.deb".formatted(commit, script.hashCode()));
        SystemdHost.run("env", "checkout=" + checkout, "deb=" + deb, "flock", deb + ".lock", "sh", "-ec", script);
        return deb;
    }
}
