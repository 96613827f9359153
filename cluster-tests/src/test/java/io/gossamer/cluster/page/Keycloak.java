package io.gossamer.cluster.page;

import static io.gossamer.cluster.Cli.program;

import com.google.gson.JsonParser;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Children;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keycloak on loopback with an empty database in memory, as {@code cluster-tests/install-keycloak} prepares it. */
final class Keycloak implements AutoCloseable {
    private static final String CACHE =
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
    private static final Path LAUNCHER =
            Path.of(System.getenv().getOrDefault("CI_TOOLS", CACHE + "/gossamer-ci"), "keycloak/bin/kc.sh");
    private static final String PASSWORD = "keycloak-admin";

    /** For the browser, this is another site than the mesh at 127.0.0.1. */
    final String url;

    private final Path certificate;
    private final Path log;
    private final Process process;

    /** Starts it without waiting. The certificate must name {@code localhost}. */
    Keycloak(Path certificate, Path key, Path log) throws IOException {
        Needs.that(Files.isExecutable(LAUNCHER), "cluster-tests/install-keycloak has run");
        int port = FreePorts.block();
        this.url = "https://localhost:" + port;
        this.certificate = certificate;
        this.log = log;
        ProcessBuilder builder = new ProcessBuilder(
                        LAUNCHER.toString(),
                        "start",
                        "--optimized",
                        "--cache=local",
                        "--hostname=" + url,
                        "--http-host=127.0.0.1",
                        "--https-port=" + port,
                        "--https-certificate-file=" + certificate,
                        "--https-certificate-key-file=" + key,
                        "--bootstrap-admin-username=admin",
                        "--bootstrap-admin-password=" + PASSWORD)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1 -Xmx768m");
        process = Children.ofOurs(builder.start());
    }

    void awaitReady() {
        Await.until("Keycloak to start", 300, () -> {
            if (!process.isAlive()) {
                throw new IllegalStateException(Files.readString(log));
            }
            return Files.readString(log).contains("Created temporary admin user")
                    && Files.readString(log).contains("Listening on");
        });
    }

    /** Posts to the administration API, below {@code /admin/realms}. */
    void administer(String path, String json) throws IOException {
        String grant = post(
                "/realms/master/protocol/openid-connect/token",
                "Content-Type: application/x-www-form-urlencoded",
                "Accept: application/json",
                "grant_type=password&client_id=admin-cli&username=admin&password=" + PASSWORD);
        String token = JsonParser.parseString(grant)
                .getAsJsonObject()
                .get("access_token")
                .getAsString();
        post("/admin/realms" + path, "Content-Type: application/json", "Authorization: Bearer " + token, json);
    }

    private String post(String path, String type, String header, String body) throws IOException {
        return program(
                "curl",
                "-sS",
                "--fail-with-body",
                "--cacert",
                certificate.toString(),
                "-H",
                type,
                "-H",
                header,
                "-d",
                body,
                url + path);
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
