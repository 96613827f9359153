package io.gossamer.host.databases;

import io.gossamer.proto.Database;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Exports the connected databases at {@code /metrics}, which the node records. A figure that is not known has no sample. */
final class DatabaseSeries {
    static final String SAMPLED = "gossamer_database_sampled_seconds";
    static final String STATEMENT = "gossamer_database_statement_seconds";

    private record Gauge(String name, String help, Predicate<Database> known, ToDoubleFunction<Database> value) {
        MetricSnapshot of(List<Database> databases) {
            GaugeSnapshot.Builder gauge =
                    GaugeSnapshot.builder().name("gossamer_database_" + name).help(help);
            databases.stream()
                    .filter(known)
                    .forEach(database -> gauge.dataPoint(GaugeDataPointSnapshot.builder()
                            .labels(Labels.of("socket", database.getSocket()))
                            .value(value.applyAsDouble(database))
                            .build()));
            return gauge.build();
        }
    }

    private static final List<Gauge> GAUGES = List.of(
            new Gauge("up", "1 if it can be read.", any -> true, each -> each.hasConnections() ? 1 : 0),
            new Gauge("connections", "Connections of clients.", Database::hasConnections, Database::getConnections),
            new Gauge(
                    "connections_limit",
                    "The most connections for ordinary users.",
                    Database::hasConnectionsLimit,
                    Database::getConnectionsLimit),
            new Gauge(
                    "lock_waiters",
                    "Sessions that wait for a lock.",
                    Database::hasConnections,
                    each -> each.getLock().getWaiting()),
            new Gauge(
                    "replica_lag_seconds",
                    "How far a replica is behind.",
                    each -> each.getReplica().hasLagSeconds(),
                    each -> each.getReplica().getLagSeconds()),
            new Gauge("slot_retained_bytes", "The most WAL that a replication slot retains.", Database::hasSlot, each ->
                    (double) each.getSlot().getRetainedBytes()),
            new Gauge(
                    "transaction_ids_used_ratio",
                    "The share of the transaction ids that is in use.",
                    Database::hasTransactionIdsUsed,
                    Database::getTransactionIdsUsed));

    private DatabaseSeries() {}

    static MetricSnapshots of(Collection<DatabaseMonitor> monitors) {
        CounterSnapshot.Builder sampled =
                CounterSnapshot.builder().name(SAMPLED).help("Time for which the active sessions have been sampled.");
        CounterSnapshot.Builder statements =
                CounterSnapshot.builder().name(STATEMENT).help("Time that sessions have spent in a statement.");
        for (DatabaseMonitor monitor : monitors) {
            Labels labels = Labels.of("socket", monitor.socket.path());
            double seconds = monitor.times.read(
                    (statement, spent) -> statements.dataPoint(count(labels.add("statement", statement), spent)));
            sampled.dataPoint(count(labels, seconds));
        }
        List<Database> states = monitors.stream().map(DatabaseMonitor::state).toList();
        return new MetricSnapshots(Stream.concat(
                        Stream.of(sampled.build(), statements.build()),
                        GAUGES.stream().map(gauge -> gauge.of(states)))
                .filter(metric -> !metric.getDataPoints().isEmpty())
                .toList());
    }

    private static CounterDataPointSnapshot count(Labels labels, double value) {
        return CounterDataPointSnapshot.builder().labels(labels).value(value).build();
    }
}
