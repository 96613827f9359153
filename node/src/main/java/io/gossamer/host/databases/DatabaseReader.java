package io.gossamer.host.databases;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.host.databases.SqlSession.Failure;
import io.gossamer.host.databases.SqlSession.Row;
import io.gossamer.proto.Database;
import io.gossamer.text.Escape;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs a dialect's queries and maps their rows. No statement leaves it with its values. */
record DatabaseReader(SqlSession session, Dialect dialect) {
    private static final int CLIENTS_MAX = 3;
    private static final Pattern WITH_PORT = Pattern.compile("(.+):(\\d{1,5})");
    private static final List<String> WORST_LAST = List.of("replicating", "paused", "broken");

    /** @param statements one for each active session */
    record Sample(List<String> statements, Optional<Database.Lock> lock) {}

    /** @param port on which the server listens, by which its program is found */
    record Status(Database figures, int port) {}

    Sample sample(long nowMillis) throws Failure, InterruptedException {
        List<Row> active = session.query(dialect.active());
        return new Sample(
                active.stream()
                        .map(this::statement)
                        .filter(text -> !text.isEmpty())
                        .toList(),
                active.stream().anyMatch(row -> row.whole("seconds") >= 1) ? lock(nowMillis) : Optional.empty());
    }

    private String statement(Row row) {
        return StatementShape.of(row.text("statement"), dialect);
    }

    private Optional<Database.Lock> lock(long nowMillis) throws Failure, InterruptedException {
        Row waiters = session.query(dialect.waiters()).getFirst();
        if (waiters.whole("waiting") == 0) {
            return Optional.empty();
        }
        Database.Lock.Builder lock = Database.Lock.newBuilder()
                .setWaiting((int) waiters.whole("waiting"))
                .setSince(since(waiters, nowMillis));
        for (Row holder : session.query(dialect.holder())) {
            boolean named = holder.whole("named") == 1;
            // A transaction that began after the waits did not cause them.
            if (named || holder.whole("transaction_seconds") >= waiters.whole("seconds")) {
                Matcher end = WITH_PORT.matcher(holder.text("address"));
                lock.setGuessed(!named)
                        .getHolderBuilder()
                        .setId(holder.whole("id"))
                        .setUser(name(holder.text("login")))
                        .setAddress(address(end.matches() ? end.group(1) : holder.text("address")))
                        .setPort(end.matches() ? Integer.parseInt(end.group(2)) : 0)
                        .setState(name(holder.text("state")))
                        .setSince(since(holder, nowMillis))
                        .setStatement(statement(holder));
            }
        }
        return Optional.of(lock.build());
    }

    private static Timestamp since(Row row, long nowMillis) {
        return Timestamps.fromMillis(nowMillis - 1000 * row.whole("seconds"));
    }

    Status status() throws Failure, InterruptedException {
        Row server = session.query(dialect.server()).getFirst();
        List<Row> clients = session.query(dialect.clients());
        Database.Builder figures = Database.newBuilder()
                .setConnectionsLimit((int) server.whole("connections_limit"))
                .setConnections((int) clients.stream()
                        .mapToLong(row -> row.whole("connections"))
                        .sum());
        clients.stream()
                .limit(CLIENTS_MAX)
                .forEach(row -> figures.addClientsBuilder()
                        .setUser(name(row.text("login")))
                        .setAddress(address(row.text("address")))
                        .setConnections((int) row.whole("connections")));
        server.find("ids_used").ifPresent(figures::setTransactionIdsUsed);
        if (!server.text("slot_name").isEmpty()) {
            figures.getSlotBuilder()
                    .setName(name(server.text("slot_name")))
                    .setActive(server.whole("slot_active") == 1)
                    .setRetainedBytes(server.whole("slot_bytes"));
        }
        session.query(dialect.replicas()).stream()
                .map(this::replica)
                .max(Comparator.comparingInt((Database.Replica each) -> WORST_LAST.indexOf(each.getState()))
                        .thenComparingDouble(Database.Replica::getLagSeconds))
                .ifPresent(figures::setReplica);
        return new Status(figures.build(), (int) server.whole("port"));
    }

    private Database.Replica replica(Row row) {
        Database.Replica.Builder replica = Database.Replica.newBuilder();
        if (dialect.equals(Dialect.POSTGRESQL)) {
            row.find("lag").ifPresent(seconds -> replica.setLagSeconds(Math.max(0, seconds)));
            return replica.setState(row.text("state")).build();
        }
        boolean maria = dialect.equals(Dialect.MARIADB);
        String receives = row.text(maria ? "Slave_IO_Running" : "Replica_IO_Running");
        String applies = row.text(maria ? "Slave_SQL_Running" : "Replica_SQL_Running");
        row.find(maria ? "Seconds_Behind_Master" : "Seconds_Behind_Source")
                .ifPresent(seconds -> replica.setLagSeconds(Math.max(0, seconds - row.whole("SQL_Delay"))));
        if (receives.equals("Yes") && applies.equals("Yes")) {
            return replica.setState("replicating").build();
        }
        long error = row.whole("Last_SQL_Errno") > 0 ? row.whole("Last_SQL_Errno") : row.whole("Last_IO_Errno");
        return replica.setState(error > 0 || receives.equals("Connecting") ? "broken" : "paused")
                .setError((int) error)
                .build();
    }

    private static String address(String text) {
        return text.isEmpty() ? "localhost" : name(text);
    }

    private static String name(String text) {
        return Escape.truncate(Escape.line(text), 64);
    }
}
