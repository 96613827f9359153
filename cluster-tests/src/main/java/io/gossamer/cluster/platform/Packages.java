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

    /** Puts the package into the host's root directory. */
    public void copyTo(SystemdHost host) throws IOException {
        Path file = in(host.checkout());
        Files.copy(file, host.file("/" + file.getFileName()));
    }
}
