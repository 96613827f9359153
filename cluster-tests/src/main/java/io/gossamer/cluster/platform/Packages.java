package io.gossamer.cluster.platform;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The packages with a runtime. The first caller after a build of the distribution makes them, and the others wait for it. */
@NullMarked
public enum Packages {
    TARBALL("*-linux-*.tar.gz"),
    DEB("*.deb"),
    RPM("*.rpm");

    /** What a release's script needs from its commit. */
    private static final String PATHS = "packaging node/src/main/distribution/tools";

    /** The script's other packages and its compression are left out, because they take most of its time. */
    private static final String COMMANDS = """
            sed -i '/^pack_tarball$/d; /^pack_rpm$/d; /^ln .*tar.gz/d; s/-Zgzip -z6/-Znone/' packaging/build
            packaging/build --no-compile
            mv node/target/packages/*.deb .""";

    private final String glob;

    Packages(String glob) {
        this.glob = glob;
    }

    public Path in(Path checkout) throws IOException {
        Path directory = checkout.resolve("node/target/packages");
        SystemdHost.run(
                "flock",
                directory + ".lock",
                "sh",
                "-ec",
                "[ -e \"$0/SHA256SUMS\" ] || \"$1/packaging/build\" --no-compile",
                directory.toString(),
                checkout.toString());
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
            return files.iterator().next();
        }
    }

    /** Packs a release's distribution on first use, with the script of its commit, and keeps it in {@code CI_TOOLS} for as long as the commands stay the same. */
    public static Path releasedDeb(Path checkout, String commit, Path home) throws IOException {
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
                """.formatted(commit, PATHS, home, COMMANDS);
        Path cache = Path.of(System.getenv().getOrDefault("CI_TOOLS", checkout + "/target"), "releases");
        Path deb = Files.createDirectories(cache).resolve("%s-%08x.deb".formatted(commit, script.hashCode()));
        SystemdHost.run("env", "checkout=" + checkout, "deb=" + deb, "flock", deb + ".lock", "sh", "-ec", script);
        return deb;
    }

    /** Puts the package into the host's root directory. */
    public void copyTo(SystemdHost host) throws IOException {
        Path file = in(host.checkout());
        Files.copy(file, host.file("/" + file.getFileName()));
    }
}
