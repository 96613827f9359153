package io.gossamer.cli.host;

import io.gossamer.workloads.docker.helper.HelperFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Sets up the systemd service of the Docker helper. */
@NullMarked
final class DockerHelperService {
    private static final String USER = "gossamer-docker";
    static final String UNIT = USER + ".service";

    private DockerHelperService() {}

    static boolean hasEngine() {
        return Files.exists(Path.of(HelperFiles.DEFAULT_SOCKET))
                || PodmanUnits.podman().isPresent();
    }

    /** Why the helper cannot run here. */
    static Optional<String> obstacle() throws IOException {
        if (PodmanUnits.podman().isPresent()) {
            return Optional.empty();
        }
        if (!hasEngine()) {
            return Optional.of("there is no " + HelperFiles.DEFAULT_SOCKET + "; start Docker");
        }
        String group = Files.readAttributes(Path.of(HelperFiles.DEFAULT_SOCKET), PosixFileAttributes.class)
                .group()
                .getName();
        return group.equals("docker")
                ? Optional.empty()
                : Optional.of(HelperFiles.DEFAULT_SOCKET
                        + " does not belong to the group docker; create that group, and restart Docker");
    }

    /** Starts the helper, and says what access it has. The daemon's user must exist. */
    static void setUp(PrintStream out) throws IOException, InterruptedException {
        if (!SystemService.isInstalled(UNIT)) {
            SystemService.install(UNIT);
        }
        SystemService.addHelperUser(USER, HelperFiles.DEFAULT_DIRECTORY);
        Optional<Path> podman = PodmanUnits.podman();
        if (podman.isPresent()) {
            PodmanUnits.install(podman.get());
        } else {
            PodmanUnits.disconnect();
        }
        String engine = podman.isPresent() ? "Podman" : "Docker";
        out.println(
                SystemService.start(UNIT)
                        ? "Started " + UNIT + " to watch " + engine + "'s containers. `gossamer workloads` lists them."
                        : "To watch " + engine + "'s containers, run `systemctl enable --now " + USER + "`.");
        out.println("Only this helper can use " + engine + "'s socket, which is as good as root. It has no network.");
        out.println("It passes names, states and logs on to the daemon, and never environments.");
        out.println("--no-docker leaves it out. To remove it now:\n  systemctl disable --now " + USER + " && rm -r "
                + HelperFiles.DEFAULT_DIRECTORY + "\n");
    }
}
