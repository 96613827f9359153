package io.gossamer.cli.databases;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.inventory.SocketPath;
import io.gossamer.proto.ConnectDatabaseReply;
import io.gossamer.proto.Database;
import io.gossamer.proto.DatabaseSocket;
import io.gossamer.proto.DatabaseWatchGrpc;
import io.gossamer.text.Escape;
import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossamer databases connect}. */
@Command(
        name = "connect",
        description = {
            "Let this host's daemon read a local PostgreSQL, MariaDB or MySQL.",
            "It shows the statements that make a read-only role without a password, and runs them if you agree.",
            "",
            "Example: sudo gossamer databases connect"
        })
public final class ConnectDatabaseCommand extends Verb {
    private static final List<String> USUAL_DIRECTORIES = List.of("/run/postgresql", "/run/mysqld", "/var/lib/mysql");

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "SOCKET",
            description = "The server's Unix socket (default: the only one in the usual places).")
    @Nullable
    Path given;

    @Option(names = "--yes", description = "Run the statements without asking.")
    boolean agreed;

    @Override
    protected ExitCode run() throws IOException, InterruptedException {
        SocketPath socket = socket();
        try (MeshClient mesh = connection.connect(terminal())) {
            ConnectDatabaseReply reply = logIn(mesh, socket);
            if (reply.getDatabase().getDenied()) {
                createRole(MonitoringRole.of(socket, reply.getUser()));
                reply = logIn(mesh, socket);
            }
            Database database = reply.getDatabase();
            if (!database.getProblem().isEmpty()) {
                throw new CommandException(
                        ExitCode.NO, database.getProblem() + "; see docs/databases.md#if-it-does-not-connect");
            }
            terminal()
                    .out()
                    .println(Escape.line("Connected " + database.getName() + " on " + database.getNode()
                            + ". `gossamer queries` lists its statements."));
            return ExitCode.OK;
        }
    }

    private SocketPath socket() throws IOException {
        List<Path> found = given != null
                ? List.of(given)
                : USUAL_DIRECTORIES.stream()
                        .flatMap(directory -> Stream.ofNullable(
                                        Path.of(directory).toFile().list())
                                .flatMap(Stream::of)
                                .filter(name -> name.matches("\\.s\\.PGSQL\\.\\d+|mysqld?\\.sock"))
                                .sorted()
                                .map(name -> Path.of(directory, name)))
                        .toList();
        if (found.size() != 1) {
            throw new CommandException(
                    ExitCode.USAGE,
                    found.isEmpty()
                            ? "no database has a socket in " + String.join(", ", USUAL_DIRECTORIES)
                                    + "; name its socket"
                            : "this host has several databases; name one of " + found);
        }
        Path path = found.getFirst();
        if (!Files.exists(path) || Files.isDirectory(path) || Files.isRegularFile(path)) {
            throw new CommandException(
                    ExitCode.USAGE, path + " is not a socket; start the server, and run this command on its host");
        }
        try {
            return new SocketPath(path.toRealPath().toString());
        } catch (IllegalArgumentException unusable) {
            throw new CommandException(ExitCode.USAGE, path + ": " + unusable.getMessage(), unusable);
        }
    }

    private static ConnectDatabaseReply logIn(MeshClient mesh, SocketPath socket) {
        return mesh.call(
                DatabaseWatchGrpc.getConnectDatabaseMethod(),
                DatabaseSocket.newBuilder().setPath(socket.path()).build(),
                Duration.ofSeconds(30));
    }

    private void createRole(MonitoringRole role) throws InterruptedException {
        PrintStream out = terminal().out();
        out.println("The daemon needs a role that sees what the server does, and none of your tables:\n");
        role.statements().forEach(statement -> out.println("  " + statement));
        out.println();
        out.flush();
        if (!agreed && !ask("Run this with `" + String.join(" ", role.client()) + "`? [y/N] ")) {
            throw new CommandException(
                    ExitCode.NO,
                    "nothing was changed; add --yes, or run these statements yourself and repeat this command");
        }
        // A replica refuses the statements, but may have the role by now, so the next login decides.
        String complaint = role.create();
        if (!complaint.isEmpty()) {
            terminal().err().println(Escape.lines(complaint));
        }
    }

    @SuppressWarnings("SystemConsoleNull")
    private boolean ask(String question) {
        Console console = terminal().interactive() ? System.console() : null;
        return console != null
                && String.valueOf(console.readLine("%s", question)).strip().matches("(?i)y|yes");
    }
}
