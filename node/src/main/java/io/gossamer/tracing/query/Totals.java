package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.ServiceFilterValues;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.SpanTotals;
import io.gossamer.proto.SpanTotals.Table;
import io.gossamer.proto.SpanTotalsRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Deployment;
import io.gossamer.storage.trace.Peer;
import io.gossamer.storage.trace.SpanGroup;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.spans.SpanNode;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Span totals by service, operation, time or peer. Summaries, single spans and other nodes' totals all add into it. Not thread-safe. */
public final class Totals {
    private static final int NAMES_PER_SERVICE_MAX = 5_000;
    private static final int ROWS_MAX = 10_000;
    private static final int FILTER_VALUES_MAX = 200;

    private static final int KIND = 7;
    private static final int LINKED = 8;
    private static final int MATCHES = 16;
    private static final int PEER_SHIFT = 5;

    /** The fields of {@link SpanTotals.Row} that identify it. */
    record Key(Table table, String service, String name, long minute, int flags) {
        static final Comparator<Key> ORDER = Comparator.comparing(Key::table)
                .thenComparing(Key::service)
                .thenComparing(Key::name)
                .thenComparingLong(Key::minute)
                .thenComparingInt(Key::flags);

        static Key ofCalls(String service, SpanKind kind, boolean linked, boolean matches, Peer peer) {
            int flags = (kind == SpanKind.UNRECOGNIZED ? 0 : kind.getNumber())
                    | (linked ? LINKED : 0)
                    | (matches ? MATCHES : 0)
                    | peer.type().code() << PEER_SHIFT;
            return new Key(Table.TABLE_CALLS, service, peer.name(), 0, flags);
        }

        SpanKind kind() {
            return Objects.requireNonNullElse(SpanKind.forNumber(flags & KIND), SpanKind.SPAN_KIND_UNSPECIFIED);
        }

        boolean matchesFilter() {
            return (flags & MATCHES) != 0;
        }

        /** Whether such spans can be part of a call. */
        boolean isRemote() {
            return kind().getNumber() > SpanKind.SPAN_KIND_INTERNAL_VALUE || (flags & LINKED) != 0 || !name.isEmpty();
        }

        Peer peer() {
            return new Peer(Peer.Type.of(flags >> PEER_SHIFT), name);
        }
    }

    final Map<Key, RequestTally> rows = new HashMap<>();

    private final SpanTotalsRequest request;
    private final Deployment filter;
    private final Map<String, Integer> namesByService = new HashMap<>();
    private final NavigableSet<String> environments = new TreeSet<>();
    private final NavigableSet<String> namespaces = new TreeSet<>();
    private final NavigableSet<String> versions = new TreeSet<>();
    private final NavigableSet<String> zones = new TreeSet<>();
    private Deployment lastDeployment = Deployment.NONE;
    private boolean incomplete;

    /** What the keys of the time series count. Only single spans can be added in steps shorter than a minute. */
    long seriesUnitNanos = TimeRange.MINUTE_NANOS;

    Totals(SpanTotalsRequest request) {
        this.request = request;
        filter = MapColumns.deployment(request.getFilter());
    }

    /** The shard's side. The rows name no node. */
    static SpanTotals read(TraceStore store, ShardRequest request) throws StorageException {
        Totals totals = new Totals(request.getTotals());
        TimeRange range = new TimeRange(request.getFromNanos(), request.getToNanos());
        if (request.getTotals().getLogged()) {
            for (long minute : LoggedTotals.minutes(store, range.firstMinute(), range.endMinute())) {
                for (SpanTotals.Row stored : LoggedTotals.read(store, minute)) {
                    totals.requestRows(stored.getService(), stored.getName(), true, minute)
                            .forEach(row -> row.add(RequestTally.of(stored)));
                }
            }
            return totals.toMessage();
        }
        totals.incomplete = !store.summaries().totals(range.firstMinute(), range.endMinute(), (group, cell) -> {
            totals.noteDeployment(group.deployment());
            if (request.getTotals().getCalls()) {
                boolean matches = group.deployment().matches(totals.filter);
                totals.row(Key.ofCalls(group.name().service(), group.kind(), group.linked(), matches, group.peer()))
                        .add(cell);
            } else if (group.deployment().matches(totals.filter)) {
                for (RequestTally row : totals.requestRows(
                        group.name().service(), group.name().operation(), group.entry(), cell.minute())) {
                    row.add(cell);
                }
            }
        });
        return totals.toMessage();
    }

    /** Names the node that a shard's totals came from. */
    public static SpanTotals from(String node, SpanTotals totals) {
        SpanTotals.Builder named = totals.toBuilder();
        for (SpanTotals.Row.Builder row : named.getRowsBuilderList()) {
            if (row.getNodesCount() == 0) {
                row.addNodes(node);
            }
        }
        return named.build();
    }

    /** Pure, and within the limits on rows associative and commutative. */
    public static SpanTotals merge(SpanTotals some, SpanTotals others) {
        Totals sum = new Totals(SpanTotalsRequest.getDefaultInstance());
        sum.add(some);
        sum.add(others);
        return sum.toMessage();
    }

    static SpanTotals merge(List<SpanTotals> parts) {
        Totals sum = new Totals(SpanTotalsRequest.getDefaultInstance());
        parts.forEach(sum::add);
        return sum.toMessage();
    }

    /** Adds the summaries of these nodes. */
    void ask(QueryRun run, Set<String> nodes, TimeRange range) {
        run.ask(nodes, range.request().setTotals(request)).forEach((node, reply) -> add(from(node, reply.getTotals())));
        if (incomplete) {
            run.warn("Older spans are still being summarized after an upgrade, so the figures are too low."
                    + " Repeat the query in a minute.");
        }
    }

    /** Adds the requests of these nodes' access logs. */
    void askLogged(QueryRun run, Set<String> nodes, TimeRange range) {
        run.ask(nodes, range.request().setTotals(request.toBuilder().setLogged(true)))
                .forEach((node, reply) -> add(from(node, reply.getTotals())));
    }

    void add(TraceId trace, SpanNode span) {
        noteDeployment(span.deployment);
        if (span.deployment.matches(filter)) {
            for (RequestTally row :
                    requestRows(span.service, span.operation, span.isEntry(), span.startNanos / seriesUnitNanos)) {
                row.add(trace, span.host, span.durationNanos, span.error);
            }
        }
    }

    /** Whether a span is of the service and deployment that were asked for. */
    boolean covers(SpanNode span) {
        return span.deployment.matches(filter)
                && (request.getService().isEmpty() || request.getService().equalsIgnoreCase(span.service));
    }

    private void add(SpanTotals totals) {
        for (SpanTotals.Row row : totals.getRowsList()) {
            row(new Key(row.getTable(), row.getService(), row.getName(), row.getMinute(), row.getFlags()))
                    .add(RequestTally.of(row));
        }
        ServiceFilterValues values = totals.getFilterValues();
        values.getEnvironmentsList().forEach(value -> note(environments, value));
        values.getNamespacesList().forEach(value -> note(namespaces, value));
        values.getVersionsList().forEach(value -> note(versions, value));
        values.getZonesList().forEach(value -> note(zones, value));
        incomplete |= totals.getIncomplete();
    }

    private List<RequestTally> requestRows(String service, String operation, boolean entry, long minute) {
        if (request.getService().isEmpty()) {
            return entry ? List.of(row(new Key(Table.TABLE_SERVICES, service, "", 0, 0))) : List.of();
        }
        if (!request.getService().equalsIgnoreCase(service)) {
            return List.of();
        }
        List<RequestTally> found = new ArrayList<>(3);
        found.add(row(new Key(Table.TABLE_OPERATIONS, service, operation, 0, 0)));
        if (entry) {
            long step = Math.max(1, request.getStepMinutes());
            found.add(row(new Key(Table.TABLE_SERVICES, service, "", 0, 0)));
            found.add(row(new Key(Table.TABLE_SERIES, "", "", minute / step * step, 0)));
        }
        return found;
    }

    private RequestTally row(Key key) {
        RequestTally row = rows.get(key);
        return row != null ? row : rows.computeIfAbsent(withinLimits(key), absent -> new RequestTally());
    }

    private Key withinLimits(Key key) {
        boolean full = rows.size() >= ROWS_MAX;
        if (key.table() == Table.TABLE_SERIES
                || (!full && namesByService.merge(key.service(), 1, Integer::sum) <= NAMES_PER_SERVICE_MAX)) {
            return key;
        }
        return new Key(
                key.table(),
                namesByService.containsKey(key.service()) ? key.service() : SpanGroup.OTHER,
                key.name().isEmpty() ? "" : SpanGroup.OTHER,
                0,
                key.flags());
    }

    void noteDeployment(Deployment deployment) {
        if (!deployment.equals(lastDeployment)) {
            lastDeployment = deployment;
            note(environments, deployment.environment());
            note(namespaces, deployment.namespace());
            note(versions, deployment.version());
            note(zones, deployment.zone());
        }
    }

    private static void note(NavigableSet<String> values, String value) {
        if (!value.isEmpty() && values.add(value) && values.size() > FILTER_VALUES_MAX) {
            values.pollLast();
        }
    }

    ServiceFilterValues filterValues() {
        return ServiceFilterValues.newBuilder()
                .addAllEnvironments(environments)
                .addAllNamespaces(namespaces)
                .addAllVersions(versions)
                .addAllZones(zones)
                .build();
    }

    Map<Key, RequestTally> sorted() {
        Map<Key, RequestTally> sorted = new TreeMap<>(Key.ORDER);
        sorted.putAll(rows);
        return sorted;
    }

    private SpanTotals toMessage() {
        SpanTotals.Builder totals =
                SpanTotals.newBuilder().setFilterValues(filterValues()).setIncomplete(incomplete);
        sorted().forEach((key, tally) -> totals.addRows(tally.toRow()
                .setTable(key.table())
                .setService(key.service())
                .setName(key.name())
                .setMinute(key.minute())
                .setFlags(key.flags())));
        return totals.build();
    }
}
