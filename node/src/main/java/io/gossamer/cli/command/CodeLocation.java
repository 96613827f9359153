package io.gossamer.cli.command;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Finds the jar or directory that holds the command line's classes. */
@NullMarked
public final class CodeLocation {
    private CodeLocation() {}

    /** A class from a package's archive has no location, because the archive was written in another directory. */
    public static Path find() throws IOException {
        URL location = CodeLocation.class.getProtectionDomain().getCodeSource().getLocation();
        try {
            return location == null
                    ? Path.of(System.getProperty("gossamer.home", "/opt/gossamer"), "lib", "gossamer-node.jar")
                    : Path.of(location.toURI());
        } catch (URISyntaxException invalid) {
            throw new IOException("cannot find the distribution's directory", invalid);
        }
    }
}
