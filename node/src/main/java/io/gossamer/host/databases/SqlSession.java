package io.gossamer.host.databases;

import io.gossamer.inventory.SocketPath;
import io.gossamer.text.Escape;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.mysqlclient.MySQLConnectOptions;
import io.vertx.mysqlclient.MySQLConnection;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.DatabaseException;
import io.vertx.sqlclient.SqlConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One connection through a Unix socket, without a password. No other class touches the drivers, so they load with the first login. For one
 * thread, which each call blocks for a few seconds at most.
 */
final class SqlSession implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 3;

    /** The SQLSTATEs of a failed login and of a missing privilege. */
    private static final String NOT_ALLOWED = "28...|42000|42501";

    /** MariaDB's and MySQL's error numbers for a locked account, which has no SQLSTATE of its own. */
    private static final Set<Integer> ACCOUNT_LOCKED = Set.of(4151, 3118);

    /** The SQLSTATEs of a shutdown and of a crash. */
    private static final String ENDED = "57P0[12]|08S01";

    /** The values of one row as text, without those that are NULL. */
    record Row(Map<String, String> values) {
        String text(String column) {
            return values.getOrDefault(column, "");
        }

        OptionalDouble find(String column) {
            return text(column).isEmpty()
                    ? OptionalDouble.empty()
                    : OptionalDouble.of(Double.parseDouble(text(column)));
        }

        long whole(String column) {
            return (long) Math.max(0, find(column).orElse(0));
        }
    }

    /** Its message completes "The server …". */
    static final class Failure extends Exception {
        private static final long serialVersionUID = 1L;

        enum Kind {
            /** It is down or hung. */
            SILENT,
            /** The login or a privilege. */
            DENIED,
            /** Any other error that the server reports. */
            ERROR
        }

        final Kind kind;

        Failure(Kind kind, String message, Throwable cause) {
            super(message, cause);
            this.kind = kind;
        }
    }

    static {
        System.setProperty("vertx.disableDnsResolver", "true");
    }

    /** Only closing the driver's event loop ends a login or a query that hangs, so each session has its own. */
    private final Vertx driver = Vertx.vertx(new VertxOptions()
            .setEventLoopPoolSize(1)
            .setUseDaemonThread(true)
            .setBlockedThreadCheckInterval(TimeUnit.HOURS.toMillis(1))
            .setFileSystemOptions(
                    new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));

    private @Nullable SqlConnection connection;

    /** Logs in, and returns the server's dialect. */
    Dialect open(SocketPath socket, String user) throws Failure, InterruptedException {
        if (socket.postgresPort().isPresent()) {
            logIn(PgConnection.connect(
                    driver,
                    new PgConnectOptions()
                            .setHost(socket.directory())
                            .setPort(socket.postgresPort().getAsInt())
                            .setDatabase("postgres")
                            .setUser(user)
                            .setPassword("")
                            .setCachePreparedStatements(true)));
            return Dialect.POSTGRESQL;
        }
        logIn(MySQLConnection.connect(
                driver,
                new MySQLConnectOptions().setHost(socket.path()).setUser(user).setCachePreparedStatements(true)));
        return query("SELECT VERSION() AS version").getFirst().text("version").contains("MariaDB")
                ? Dialect.MARIADB
                : Dialect.MYSQL;
    }

    /** The next query reports a broken connection. Without a handler, the driver would also print it. */
    private void logIn(Future<? extends SqlConnection> attempt) throws Failure, InterruptedException {
        connection = await(attempt).exceptionHandler(broken -> {});
    }

    /** Always prepared: in reply to a plain query, a MySQL server may ask the driver for any of the daemon's files. */
    List<Row> query(String sql) throws Failure, InterruptedException {
        List<Row> rows = new ArrayList<>();
        for (var row :
                await(Objects.requireNonNull(connection).preparedQuery(sql).execute())) {
            Map<String, String> values = new HashMap<>();
            for (int i = 0; i < row.size(); i++) {
                if (row.getValue(i) != null) {
                    values.put(row.getColumnName(i), row.getValue(i).toString());
                }
            }
            rows.add(new Row(values));
        }
        return rows;
    }

    private static <T> T await(Future<T> result) throws Failure, InterruptedException {
        try {
            return result.toCompletionStage().toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException hung) {
            throw new Failure(Failure.Kind.SILENT, "has not answered within " + TIMEOUT_SECONDS + " s", hung);
        } catch (ExecutionException failed) {
            throw describe(Objects.requireNonNullElse(failed.getCause(), failed));
        }
    }

    private static Failure describe(Throwable cause) {
        // MySQL asks an unknown user for a login method at random, and the driver may lack that one.
        if (cause instanceof UnsupportedOperationException || cause instanceof IllegalArgumentException) {
            return new Failure(Failure.Kind.DENIED, "denies access: it asks for a password", cause);
        }
        if (cause instanceof IOException && String.valueOf(cause.getMessage()).contains("Permission denied")) {
            return new Failure(Failure.Kind.DENIED, "has a socket that the daemon's user may not open", cause);
        }
        if (!(cause instanceof DatabaseException error) || hasState(error, ENDED)) {
            return new Failure(Failure.Kind.SILENT, "is not running, or has closed the connection", cause);
        }
        String message = error instanceof PgException postgres
                ? postgres.getErrorMessage()
                : String.valueOf(error.getMessage()).replaceAll("^\\{errorMessage=|, errorCode=.*", "");
        String text = Escape.truncate(Escape.line(message), 160);
        return hasState(error, NOT_ALLOWED) || ACCOUNT_LOCKED.contains(error.getErrorCode())
                ? new Failure(Failure.Kind.DENIED, "denies access: " + text, cause)
                : new Failure(Failure.Kind.ERROR, "reports an error: " + text, cause);
    }

    private static boolean hasState(DatabaseException error, String pattern) {
        return String.valueOf(error.getSqlState()).matches(pattern);
    }

    /** Says goodbye if it can, because the servers log a connection that only ends. */
    @Override
    public void close() {
        Future<Void> left = connection == null ? Future.succeededFuture() : connection.close();
        left.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.SECONDS)
                .whenComplete((done, failure) -> driver.close());
    }
}
