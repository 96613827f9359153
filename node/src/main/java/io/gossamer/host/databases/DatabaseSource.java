package io.gossamer.host.databases;

import com.google.protobuf.util.Timestamps;
import io.gossamer.inventory.Sessions;
import io.gossamer.proto.Database;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Source;
import java.util.Collection;
import java.util.Comparator;

/** Observes who holds a database's lock or its connections, and the statement whose time has grown most. */
record DatabaseSource(Collection<DatabaseMonitor> monitors, StatementHistory history) implements Source {
    private static final double GROWTH_FACTOR = 3;

    /** In sessions. Less may be the chance of a few samples. */
    private static final double GROWTH_MIN = 0.5;

    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        for (DatabaseMonitor monitor : monitors) {
            Database database = monitor.state();
            Entity server = Entity.instance(database.getNode(), database.getName());
            if (database.hasLock()) {
                observeLock(database, server, inquiry, facts);
            }
            long fullSinceMillis = monitor.fullSinceMillis();
            if (fullSinceMillis > 0 && database.hasConnections()) {
                facts.add(Observation.of(server, Kind.SHORTAGE, fullSinceMillis, inquiry.nowMillis())
                        .quoting(DatabaseRules.subject(database) + " " + DatabaseRules.connections(database)));
            }
            long since = inquiry.sinceMillis();
            history
                    .addTo(database, since - Inquiry.HISTORY_MILLIS, since, inquiry.nowMillis())
                    .getStatementsList()
                    .stream()
                    .filter(each -> each.hasUsualSessions()
                            && growth(each) >= GROWTH_MIN
                            && each.getSessions() >= GROWTH_FACTOR * each.getUsualSessions()
                            && !each.getText().equals(StatementTimes.OTHER))
                    .max(Comparator.comparingDouble(DatabaseSource::growth))
                    .ifPresent(grown ->
                            facts.add(Observation.of(server, Kind.STEP, inquiry.onsetMillis(), inquiry.nowMillis())
                                    .measuring(grown.getSessions(), grown.getUsualSessions())
                                    .quoting("the number of sessions in " + Sessions.quote(grown.getText()))));
        }
    }

    private static double growth(Database.Statement statement) {
        return statement.getSessions() - statement.getUsualSessions();
    }

    private static void observeLock(Database database, Entity server, Inquiry inquiry, Facts facts) {
        Database.Lock lock = database.getLock();
        if (!lock.hasHolder()) {
            facts.add(Observation.of(server, Kind.STEP, Timestamps.toMillis(lock.getSince()), inquiry.nowMillis())
                    .measuring(lock.getWaiting(), 0)
                    .quoting("the number of sessions waiting for a lock"));
            return;
        }
        Database.Session holder = lock.getHolder();
        // The server's own word replaces the guess from the titles of its processes.
        facts.removeIf(seen -> seen.is(Kind.LOCKED) && seen.entity().equals(server));
        facts.add(Observation.of(server, Kind.LOCKED, Timestamps.toMillis(holder.getSince()), inquiry.nowMillis())
                .measuring(lock.getWaiting(), 0)
                .quoting(Sessions.holderActivity(database))
                .pointingAt(Entity.endpoint(
                        server.node(),
                        holder.getAddress().equals("localhost") ? "127.0.0.1" : holder.getAddress(),
                        holder.getPort())));
    }
}
