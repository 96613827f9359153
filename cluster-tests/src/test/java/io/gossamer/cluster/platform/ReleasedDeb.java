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
    V0_7(PreviousRelease.V0_7, "349229be");

    /** What the release's script needs from its commit. */
    private static final String PATHS = "packaging node/src/main/distribution/tools";

    /** The script's other packages and its compression are left out, because they take most of its time. */
    private static final String COMMANDS = """
            sed -i '/^pack_tarball$/d; /^pack_rpm$/d; /^ln .*tar.gz/d; s/-Zgzip -z6/-Znone/' packaging/build
            packaging/build --no-compile
            mv node/target/packages/*.deb .""";

    private final PreviousRelease release;
    private final String commit;

    ReleasedDeb(PreviousRelease release, String commit) {
        this.release = release;
        this.commit = commit;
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
                """.formatted(commit, PATHS, release.home(), COMMANDS);
        Path cache = Path.of(System.getenv().getOrDefault("CI_TOOLS", checkout + "/target"), "releases");
        Path deb = Files.createDirectories(cache).resolve("%s-%08x.deb".formatted(commit, script.hashCode()));
        SystemdHost.run("env", "checkout=" + checkout, "deb=" + deb, "flock", deb + ".lock", "sh", "-ec", script);
        return deb;
    }
}
