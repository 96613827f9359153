package io.gossamer.cluster.targets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs real servers on loopback in a scratch directory, and makes their certificates with OpenSSL. */
public final class LocalServers implements AutoCloseable {
    private final Path directory;
    private final List<Process> processes = new ArrayList<>();

    public LocalServers(Path directory) {
        this.directory = directory;
    }

    /** The program's path; skips the test if it is not installed. */
    static String program(String name) {
        Optional<Path> found = Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":"))
                .map(each -> Path.of(each, name))
                .filter(Files::isExecutable)
                .findFirst();
        Needs.that(found.isPresent(), name + " is installed");
        return found.orElseThrow().toString();
    }

    public String file(String name) {
        return directory.resolve(name).toString();
    }

    public String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    String read(String name) throws IOException {
        return Files.readString(directory.resolve(name));
    }

    /** Starts a program and waits until it accepts connections on the port. */
    void start(int port, String name, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(program(name)));
        words.addAll(List.of(arguments));
        Process process = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .start();
        processes.add(process);
        Await.until(name + " listens", 60, () -> !process.isAlive() || accepts(port));
        assertThat(process.isAlive()).as(read(name + ".log")).isTrue();
    }

    /** Starts nginx with these server blocks. */
    public void nginx(int port, String servers) throws IOException {
        String configuration = write("nginx.conf", """
                daemon off; master_process off; pid nginx.pid; events {}
                http {
                  access_log off; client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
                  %s
                }
                """.formatted(servers));
        start(port, "nginx", "-e", "stderr", "-p", directory.toString(), "-c", configuration);
    }

    /** Writes NAME.pem and, unless it exists, NAME.key. An issuer equal to the name means self-signed; no host names means a CA. */
    public void certificate(String name, String subject, String issuer, int days, String hostNames) throws IOException {
        String key = file(name + ".key");
        if (!Files.exists(Path.of(key))) {
            openssl("ecparam", "-name", "prime256v1", "-genkey", "-out", key);
        }
        openssl("req", "-new", "-key", key, "-subj", "/CN=" + subject, "-out", file("request"));
        String extensions = write(
                "extensions",
                hostNames.isEmpty() ? "basicConstraints=critical,CA:true" : "subjectAltName=" + hostNames);
        List<String> words = new ArrayList<>(List.of(
                "x509",
                "-req",
                "-in",
                file("request"),
                "-days",
                String.valueOf(days),
                "-extfile",
                extensions,
                "-out",
                file(name + ".pem")));
        words.addAll(
                issuer.equals(name)
                        ? List.of("-signkey", key)
                        : List.of("-CA", file(issuer + ".pem"), "-CAkey", file(issuer + ".key"), "-CAcreateserial"));
        openssl(words.toArray(String[]::new));
    }

    /** Signs the latest certificate, a self-signed one, again with a start in 2020, so that its end is near for its lifetime. */
    public void backdate(String name, int days) throws IOException {
        String configuration = write("ca.conf", """
                [ca]
                default_ca = own
                [own]
                database = %s
                serial = %s
                new_certs_dir = %s
                default_md = sha256
                policy = names
                [names]
                commonName = supplied
                """.formatted(write("index", ""), write("serial", "01"), directory));
        openssl(
                "ca",
                "-batch",
                "-notext",
                "-selfsign",
                "-config",
                configuration,
                "-keyfile",
                file(name + ".key"),
                "-in",
                file("request"),
                "-extfile",
                file("extensions"),
                "-startdate",
                "20200101000000Z",
                "-days",
                String.valueOf(days),
                "-out",
                file(name + ".pem"));
    }

    static void openssl(String... arguments) throws IOException {
        Command.Outcome outcome = Command.run(
                Map.of(),
                60,
                Stream.concat(Stream.of(program("openssl")), Stream.of(arguments))
                        .toList());
        assertThat(outcome.code()).as(outcome.text()).isZero();
    }

    private static boolean accepts(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
