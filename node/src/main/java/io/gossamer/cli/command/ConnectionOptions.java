package io.gossamer.cli.command;

import io.gossamer.cli.client.ClientCredentials;
import io.gossamer.cli.client.Loopback;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.model.Endpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Which daemon a command talks to, and for how long it waits. */
public final class ConnectionOptions {
    public static final String AT_VARIABLE = "GOSSAMER_AT";
    public static final int PORT_DEFAULT = 7404;

    /** Variables of ours that are the command line's and the start script's, and no configuration keys. */
    public static final List<String> VARIABLES = List.of(
            AT_VARIABLE,
            "GOSSAMER_HOME",
            "GOSSAMER_JAVA_OPTS",
            "GOSSAMER_CONFIG",
            "GOSSAMER_CACHE_DIR",
            "GOSSAMER_REQUIRE_ALL");

    @Option(
            names = "--at",
            paramLabel = "HOST[:PORT]",
            description = "The daemon to connect to (default: $" + AT_VARIABLE + ", else this host, port "
                    + PORT_DEFAULT + " or the configured one).")
    String at;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long to wait for an answer, such as 10s or 2m (default: 10s).")
    Duration timeout;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description =
                    "A file with an API token (default: $GOSSAMER_TOKEN_FILE, $GOSSAMER_TOKEN, else this host's credential).")
    Path tokenFile;

    @Option(
            names = "--api-ca",
            paramLabel = "FILE",
            description = "The CA of the daemon's TLS certificate (default: $GOSSAMER_CA_FILE).")
    Path apiCa;

    public ClientCredentials credentials(Terminal terminal) {
        return ClientCredentials.of(tokenFile, apiCa, terminal.environment());
    }

    public Endpoint endpoint(Terminal terminal) {
        String text = at != null ? at : terminal.environment().getOrDefault(AT_VARIABLE, "");
        if (text.isBlank()) {
            int port = localPort(terminal);
            return new Endpoint(Loopback.host(port), port);
        }
        try {
            return Endpoint.parse(text, PORT_DEFAULT);
        } catch (IllegalArgumentException wrong) {
            throw new CommandException(
                    ExitCode.USAGE, (at != null ? "--at: " : "$" + AT_VARIABLE + ": ") + wrong.getMessage(), wrong);
        }
    }

    /** The port in this host's configuration, unless the default one is open and no file is named. Loading the file would slow every command. */
    private static int localPort(Terminal terminal) {
        Optional<Path> file = ConfigLoader.find(terminal.environment());
        boolean named =
                !terminal.environment().getOrDefault("GOSSAMER_CONFIG", "").isEmpty();
        if (file.isEmpty() || (!named && Loopback.isOpen(PORT_DEFAULT))) {
            return PORT_DEFAULT;
        }
        try {
            int port = ConfigLoader.load(file, terminal.environment(), Map.of())
                    .network()
                    .ports()
                    .grpc();
            // A daemon keeps its port until it restarts, whatever its file says by now.
            return named && port != PORT_DEFAULT && Loopback.isOpen(PORT_DEFAULT) && !Loopback.isOpen(port)
                    ? PORT_DEFAULT
                    : port;
        } catch (ConfigException unusable) {
            return PORT_DEFAULT;
        }
    }

    public Duration timeout() {
        if (timeout != null && timeout.isZero()) {
            throw new CommandException(ExitCode.USAGE, "--timeout: must be positive, such as 10s");
        }
        return timeout == null ? Duration.ofSeconds(10) : timeout;
    }

    public MeshClient connect(Terminal terminal) {
        return MeshClient.to(endpoint(terminal), timeout(), credentials(terminal));
    }

    /** The daemon on this host that uses {@code config}, whatever other one the environment names. */
    public static MeshClient toLocalDaemon(Terminal terminal, Path config) {
        return new ConnectionOptions()
                .connect(new Terminal(
                        terminal.out(),
                        terminal.err(),
                        Map.of("GOSSAMER_CONFIG", config.toString()),
                        false,
                        terminal.now()));
    }
}
