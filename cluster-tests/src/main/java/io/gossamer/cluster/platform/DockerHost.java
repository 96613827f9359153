package io.gossamer.cluster.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A running {@link SystemdHost} with Docker, Compose, Java and the image {@code busybox:local}. It reaches no registry. */
public record DockerHost(SystemdHost system) implements AutoCloseable {
    /** Boots a new host as 10.77.0.{@code number}, named after its directory. */
    public static DockerHost boot(Path checkout, Path directory, int number) throws IOException {
        return boot("docker", checkout, directory, number);
    }

    /** The same with the engine of Debian's testing suite instead of Debian 12's. */
    public static DockerHost bootCurrent(Path checkout, Path directory, int number) throws IOException {
        return boot("docker-current", checkout, directory, number);
    }

    private static DockerHost boot(String platform, Path checkout, Path directory, int number) throws IOException {
        Path cache = SystemdHost.lastPath(SystemdHost.run(checkout + "/cluster-tests/platforms/prepare", platform));
        DockerHost host = new DockerHost(new SystemdHost(checkout, directory));
        host.control("clone", cache.resolve("template").toString());
        host.control("up", String.valueOf(number));
        return host;
    }

    /** Runs a command of {@code cluster-tests/platforms/docker-host}, such as {@code image}, and throws if it fails. */
    public String control(String command, String... arguments) throws IOException {
        String script = system.checkout() + "/cluster-tests/platforms/docker-host";
        return SystemdHost.run(
                Stream.concat(Stream.of(script, command, system.directory().toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    public void link(DockerHost other) throws IOException {
        control("link", other.system.directory().toString());
    }

    /** Starts or updates the project in {@code /srv/PROJECT}, and waits until its containers run and are healthy. */
    public void composeUp(String project, String yaml) throws IOException {
        String directory = "/srv/" + project;
        Files.writeString(Files.createDirectories(system.file(directory)).resolve("compose.yaml"), yaml);
        control("exec", "docker", "compose", "--project-directory", directory, "up", "--wait", "--pull=never");
    }

    @Override
    public void close() throws IOException {
        system.close();
    }
}
