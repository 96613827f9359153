package io.gossamer.cli.databases;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.inventory.SocketPath;
import java.io.IOException;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The statements that make or repair the daemon's role, and the server's own client that runs them as its administrator. They are
 * composed here, because root must not run what the daemon sends. An existing role may have other users, so it gets no connection limit.
 */
record MonitoringRole(List<String> statements, List<String> client) {
    private static final int CLIENT_SECONDS_MAX = 20;

    /** @param user the daemon's, which is also the role's name */
    static MonitoringRole of(SocketPath socket, String user) throws IOException {
        if (!user.matches("[A-Za-z_][\\w.-]{0,31}")) {
            throw new CommandException(ExitCode.REFUSED, "the daemon's user has no name that a database can check");
        }
        return socket.postgresPort().isPresent() ? postgres(socket, '"' + user + '"') : mysql(socket, user);
    }

    /** The second connection lets the daemon try a new login while the old one lasts. */
    private static MonitoringRole postgres(SocketPath socket, String role) throws IOException {
        String owner = Files.getOwner(Path.of(socket.path())).getName();
        List<String> asOwner =
                System.getProperty("user.name").equals("root") ? List.of("runuser", "-u", owner, "--") : List.of();
        String port = String.valueOf(socket.postgresPort().getAsInt());
        return new MonitoringRole(
                List.of(
                        "SET client_min_messages = warning;",
                        "DO $$ BEGIN CREATE ROLE " + role
                                + " CONNECTION LIMIT 2; EXCEPTION WHEN duplicate_object THEN END $$;",
                        "ALTER ROLE " + role + " LOGIN;",
                        "GRANT pg_monitor TO " + role + ";"),
                Stream.concat(
                                asOwner.stream(),
                                Stream.of("psql", "-Xqw", "-h", socket.directory(), "-p", port, "postgres"))
                        .toList());
    }

    /** The account stays out of the binary log. A replica that logged it would have a transaction that its primary lacks. */
    private static MonitoringRole mysql(SocketPath socket, String user) throws IOException {
        boolean maria = greeting(socket).contains("MariaDB");
        String account = "'" + user + "'@'localhost'";
        Stream<String> grants = maria
                ? Stream.of("PROCESS, REPLICA MONITOR ON *.*")
                : Stream.of("PROCESS, REPLICATION CLIENT ON *.*", "SELECT ON performance_schema.data_lock_waits");
        return new MonitoringRole(
                Stream.concat(
                                Stream.of(
                                        "SET sql_log_bin = 0;",
                                        "CREATE USER IF NOT EXISTS " + account + " IDENTIFIED WITH "
                                                + (maria ? "unix_socket" : "auth_socket")
                                                + " WITH MAX_USER_CONNECTIONS 2;",
                                        "ALTER USER " + account + " ACCOUNT UNLOCK;"),
                                grants.map(grant -> "GRANT " + grant + " TO " + account + ";"))
                        .toList(),
                List.of(maria ? "mariadb" : "mysql", "--protocol=socket", "--socket=" + socket.path()));
    }

    /** The server speaks first, and names its version. It has just answered the daemon, so it does not hang. */
    private static String greeting(SocketPath socket) throws IOException {
        try (SocketChannel server = SocketChannel.open(UnixDomainSocketAddress.of(socket.path()))) {
            ByteBuffer first = ByteBuffer.allocate(128);
            server.read(first);
            return new String(first.array(), ISO_8859_1);
        }
    }

    /** Returns what the client complained of, or nothing. */
    String create() throws InterruptedException {
        try {
            Process process = new ProcessBuilder(client)
                    .directory(Path.of("/").toFile())
                    .redirectErrorStream(true)
                    .start();
            try (OutputStream input = process.getOutputStream()) {
                input.write(String.join("\n", statements).getBytes(UTF_8));
            }
            if (!process.waitFor(CLIENT_SECONDS_MAX, TimeUnit.SECONDS)) {
                process.destroy();
                return "The client has not finished within " + CLIENT_SECONDS_MAX + " s.";
            }
            return new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        } catch (IOException failed) {
            return String.valueOf(failed.getMessage());
        }
    }
}
