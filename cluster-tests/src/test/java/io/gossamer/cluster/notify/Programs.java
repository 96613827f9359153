package io.gossamer.cluster.notify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Children;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.Needs;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs outside programs for one test, in a directory of their own and never as root. Prints their output if the test fails. */
final class Programs implements BeforeEachCallback, AfterEachCallback {
    static final int SECONDS_MAX = 120;

    private static final boolean ROOT = System.getProperty("user.name").equals("root");

    private final List<Process> started = new ArrayList<>();
    private Path directory;

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        // Not in the build directory: another user may be unable to enter it, and a Unix socket's path is limited to
        // 107 bytes.
        directory = Files.setPosixFilePermissions(
                Files.createTempDirectory(Path.of("/tmp"), "gossamer-receiver"),
                PosixFilePermissions.fromString("rwxrwxrwx"));
    }

    Path path(String name) {
        return directory.resolve(name);
    }

    /** {@code $DIR} in the text stands for the directory. */
    Path write(String name, String text) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(path(name), text.replace("$DIR", directory.toString())),
                PosixFilePermissions.fromString("rw-rw-rw-"));
    }

    /** Copies a program from PATH to the directory, because CI's tools may lie where only root can enter. */
    String copyOf(String program) throws IOException {
        Command.Outcome found = Command.run(System.getenv(), SECONDS_MAX, List.of("sh", "-c", "command -v " + program));
        Needs.that(found.code() == 0, program + " is installed");
        return Files.copy(Path.of(found.text().strip()), path(program)).toString();
    }

    /** Starts a server and waits for its port. */
    void serve(int port, String... words) throws IOException {
        Process process = Children.ofOurs(new ProcessBuilder(command(words))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(path("output").toFile()))
                .start());
        started.add(0, process);
        Await.until(words[0] + " listens", SECONDS_MAX, () -> {
            assertThat(process.isAlive()).as("%s runs", words[0]).isTrue();
            try (Socket socket = new Socket("127.0.0.1", port)) {
                return socket.isConnected();
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    /** Returns the output of a command that must succeed. */
    String run(String... words) throws IOException {
        Command.Outcome outcome = Command.run(Map.of("PATH", "/usr/bin:/bin"), SECONDS_MAX, command(words));
        assertThat(outcome.code()).as(outcome.text()).isZero();
        return outcome.text().strip();
    }

    private List<String> command(String... words) {
        Needs.that(Files.isExecutable(Path.of(words[0])), words[0] + " is installed");
        Stream<String> prefix =
                ROOT ? Stream.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups") : Stream.empty();
        return Stream.concat(prefix, Stream.of(words).map(word -> word.replace("$DIR", directory.toString())))
                .toList();
    }

    /** Creates a self-signed certificate for 127.0.0.1 as {@code ca.crt}, {@code server.key} and {@code server.p12}. */
    Path certificate() throws IOException {
        run(
                "/usr/bin/openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-subj",
                "/CN=server",
                "-addext",
                "subjectAltName=IP:127.0.0.1",
                "-keyout",
                "$DIR/server.key",
                "-out",
                "$DIR/ca.crt");
        run(
                "/usr/bin/openssl",
                "pkcs12",
                "-export",
                "-in",
                "$DIR/ca.crt",
                "-inkey",
                "$DIR/server.key",
                "-passout",
                "pass:changeit",
                "-out",
                "$DIR/server.p12");
        return path("ca.crt");
    }

    /** A server context with the {@link #certificate}. */
    SSLContext tls() throws IOException, GeneralSecurityException {
        char[] password = "changeit".toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(path("server.p12").toFile(), password), password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
        if (context.getExecutionException().isPresent() && Files.exists(path("output"))) {
            String output = new String(Files.readAllBytes(path("output")), UTF_8);
            System.err.println(output.substring(Math.max(0, output.length() - 3_000)));
        }
        for (Process process : started) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroy();
            process.waitFor(2, TimeUnit.SECONDS);
            process.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        Await.until(
                "the directory is removed",
                SECONDS_MAX,
                () -> Command.run(Map.of(), SECONDS_MAX, List.of("rm", "-rf", directory.toString()))
                                .code()
                        == 0);
    }
}
