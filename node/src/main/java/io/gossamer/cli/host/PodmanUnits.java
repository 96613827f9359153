package io.gossamer.cli.host;

import io.gossamer.workloads.docker.helper.HelperFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Gives the helper a socket of its own to root's Podman, whose usual one only root can reach. It starts and stops with the helper. */
@NullMarked
final class PodmanUnits {
    private static final Path UNITS = Path.of("/etc/systemd/system");
    private static final Path DROP_IN = UNITS.resolve("gossamer-docker.service.d/podman.conf");
    private static final String SOCKET = "/run/gossamer-podman.sock";

    private PodmanUnits() {}

    /** Podman's program, unless the host also has Docker's engine. */
    static Optional<Path> podman() {
        return find("dockerd").isPresent() ? Optional.empty() : find("podman");
    }

    private static Optional<Path> find(String program) {
        return Stream.of("/usr/bin", "/usr/sbin", "/usr/local/bin", "/snap/docker/current/bin")
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    static void install(Path podman) throws IOException {
        write(UNITS.resolve("gossamer-podman.socket"), """
                [Unit]
                Description=Podman's API socket for the Gossamer helper
                PartOf=gossamer-docker.service

                [Socket]
                ListenStream=%s
                SocketUser=gossamer-docker
                SocketMode=0600
                RemoveOnStop=yes
                """.formatted(SOCKET));
        write(UNITS.resolve("gossamer-podman.service"), """
                [Unit]
                Description=Podman's API service for the Gossamer helper
                Requires=gossamer-podman.socket
                After=gossamer-podman.socket

                [Service]
                Type=exec
                ExecStart=%s system service
                """.formatted(podman));
        Files.setPosixFilePermissions(
                Files.createDirectories(DROP_IN.resolveSibling("")), PosixFilePermissions.fromString("rwxr-xr-x"));
        write(DROP_IN, """
                [Unit]
                Wants=gossamer-podman.socket
                After=gossamer-podman.socket

                [Service]
                SupplementaryGroups=
                Environment=%s=%s
                """.formatted(HelperFiles.SOCKET_VARIABLE, SOCKET));
    }

    /** Lets the helper use Docker's socket again. */
    static void disconnect() throws IOException {
        Files.deleteIfExists(DROP_IN);
    }

    private static void write(Path file, String text) throws IOException {
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rw-r--r--"));
    }
}
