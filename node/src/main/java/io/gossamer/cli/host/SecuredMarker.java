package io.gossamer.cli.host;

import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.security.SecurityConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** An empty file beside a configuration that decides where the data directory is. Without that configuration, nothing else says that the node was secured. */
@NullMarked
record SecuredMarker(Path configuration) {
    private Path file() {
        return Path.of(configuration + ".secured");
    }

    void write() throws IOException {
        Files.write(file(), new byte[0]);
    }

    void check(GossamerConfig config) {
        if (SecurityConfig.isLocalOnly(config) && Files.exists(file())) {
            throw new CommandException(
                    ExitCode.NOT_STARTED,
                    configuration + " had a mesh secret, but network.secret is no longer set; restore it, or delete "
                            + file() + " to start a node without TLS and tokens");
        }
    }
}
