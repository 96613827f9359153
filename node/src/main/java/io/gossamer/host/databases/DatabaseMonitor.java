package io.gossamer.host.databases;

import io.gossamer.core.os.Niceness;
import io.gossamer.core.scheduler.Scheduler;
import io.gossamer.host.databases.SqlSession.Failure;
import io.gossamer.inventory.SocketPath;
import io.gossamer.proto.Database;
import io.gossamer.proto.Program;
import io.gossamer.time.Clock;
import io.gossamer.topology.Product;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls one server on a thread of its own, so that a hung server delays nothing else. Any thread may read the latest state. */
final class DatabaseMonitor implements AutoCloseable {
    /** The servers accept it as the name of the role, because the kernel tells them who has connected. */
    static final String USER = System.getProperty("user.name");

    /** The name of such a server until the first login. */
    static final String MARIADB_OR_MYSQL = "MariaDB or MySQL";

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseMonitor.class);
    private static final Duration SAMPLE_PERIOD = Duration.ofSeconds(2);
    private static final int SAMPLES_PER_STATUS = 3;
    private static final int SAMPLES_PER_NAME = 30;
    private static final Duration RETRY = Duration.ofSeconds(10);

    /** Each refused login is an error in the server's log. */
    private static final Duration RETRY_DENIED = Duration.ofMinutes(10);

    /** Clients that come and go are refused before a sample finds the last connection taken. */
    private static final double FULL_RATIO = 0.95;

    final SocketPath socket;
    final StatementTimes times = new StatementTimes();
    private final String node;
    private final Clock clock;
    private final Supplier<CompletableFuture<List<Program>>> programs;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Niceness.threads("gossamer-database"));
    private volatile String name;
    private volatile Database latest = Database.getDefaultInstance();
    private volatile Optional<Failure> failure = Optional.empty();
    private volatile long fullSinceMillis;

    // The rest is confined to the thread.
    private @Nullable SqlSession session;
    private @Nullable DatabaseReader reader;
    private int samples;
    private long sampledNanos;
    private long retryNanos;

    /** @param name of its program, until that is found */
    DatabaseMonitor(
            String node,
            SocketPath socket,
            String name,
            Clock clock,
            Supplier<CompletableFuture<List<Program>>> programs) {
        this.node = node;
        this.socket = socket;
        this.name = name;
        this.clock = clock;
        this.programs = programs;
        retryNanos = clock.monotonicNanos();
    }

    /** Starts to poll. The result is the state after the first attempt. */
    CompletableFuture<Database> start(Scheduler scheduler) {
        CompletableFuture<Database> first = CompletableFuture.supplyAsync(
                () -> {
                    poll();
                    return state();
                },
                thread);
        scheduler.every(thread, SAMPLE_PERIOD, "database sample", this::poll);
        return first;
    }

    Database state() {
        Database.Builder state =
                latest.toBuilder().setNode(node).setSocket(socket.path()).setName(name);
        failure.ifPresent(cause -> state.setDenied(cause.kind == Failure.Kind.DENIED)
                .setProblem(name + " on " + node + " " + cause.getMessage()));
        return state.build();
    }

    /** Whether it answers, but does not let itself be read. */
    boolean refuses() {
        return failure.filter(cause -> cause.kind != Failure.Kind.SILENT).isPresent();
    }

    /** Since when nearly all connections are in use; 0 if they are not. */
    long fullSinceMillis() {
        return fullSinceMillis;
    }

    private void poll() {
        if (clock.monotonicNanos() - retryNanos < 0) {
            return;
        }
        try {
            read(reader == null ? logIn() : reader);
            failure.ifPresent(over -> LOG.info("{} at {} can be read again", name, socket.path()));
            failure = Optional.empty();
        } catch (Failure failed) {
            fail(failed);
        } catch (RuntimeException unexpected) {
            LOG.debug("Failed to read a reply of {}", name, unexpected);
            fail(new Failure(Failure.Kind.ERROR, "gave a reply that was not understood", unexpected));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private DatabaseReader logIn() throws Failure, InterruptedException {
        SqlSession fresh = new SqlSession();
        session = fresh;
        Dialect dialect = fresh.open(socket, USER);
        for (String setting : dialect.setup()) {
            fresh.query(setting);
        }
        if (name.equals(MARIADB_OR_MYSQL)) {
            name = (dialect.equals(Dialect.MARIADB) ? Product.MARIADB : Product.MYSQL).title();
        }
        reader = new DatabaseReader(fresh, dialect);
        return reader;
    }

    private void read(DatabaseReader server) throws Failure, InterruptedException {
        long nowNanos = clock.monotonicNanos();
        Database.Builder next = latest.toBuilder();
        if (samples % SAMPLES_PER_STATUS == 0) {
            DatabaseReader.Status status = server.status();
            next = status.figures().toBuilder();
            boolean full = next.getConnections() >= Math.floor(FULL_RATIO * next.getConnectionsLimit());
            fullSinceMillis = !full ? 0 : fullSinceMillis == 0 ? clock.wallMillis() : fullSinceMillis;
            if (samples % SAMPLES_PER_NAME == 0) {
                findName(status.port());
            }
        }
        DatabaseReader.Sample sample = server.sample(clock.wallMillis());
        sample.lock().ifPresent(next.clearLock()::setLock);
        latest = next.build();
        // A sample says nothing about a long pause before it.
        times.add(
                sample.statements(),
                samples++ == 0 ? 0 : Math.min(nowNanos - sampledNanos, 2 * SAMPLE_PERIOD.toNanos()) / 1e9);
        sampledNanos = nowNanos;
    }

    /** Incidents and the service map know the server by the name of its program. Without an answer, the last name stays. */
    private void findName(int port) {
        programs.get().exceptionally(unavailable -> List.of()).join().stream()
                .filter(program -> program.getContainer().isEmpty()
                        && !program.getCommand().isEmpty())
                .filter(program -> program.getListenersList().stream()
                        .anyMatch(listener -> listener.getPort() == 0
                                ? listener.getAddress().endsWith(socket.path())
                                : listener.getPort() == port))
                .findFirst()
                .ifPresent(program -> name = program.getName());
    }

    /** A query that fails leaves the connection open, because a full server would give no other. */
    private void fail(Failure failed) {
        if (failure.filter(before -> before.kind == failed.kind).isEmpty()) {
            LOG.warn("{} at {} {}", name, socket.path(), failed.getMessage());
        }
        failure = Optional.of(failed);
        latest = Database.getDefaultInstance();
        fullSinceMillis = 0;
        samples = 0;
        retryNanos = clock.monotonicNanos() + (failed.kind == Failure.Kind.DENIED ? RETRY_DENIED : RETRY).toNanos();
        if (reader == null || failed.kind != Failure.Kind.ERROR) {
            logOut();
        }
    }

    private void logOut() {
        if (session != null) {
            session.close();
        }
        session = null;
        reader = null;
    }

    /** Does not wait for the server. */
    @Override
    public synchronized void close() {
        if (!thread.isShutdown()) {
            thread.execute(this::logOut);
            thread.shutdown();
        }
    }
}
