package io.gossamer.history.reports.export;

import static io.gossamer.history.reports.export.Column.Type.BOOLEAN;
import static io.gossamer.history.reports.export.Column.Type.DECIMAL;
import static io.gossamer.history.reports.export.Column.Type.INTEGER;
import static io.gossamer.history.reports.export.Column.Type.TEXT;
import static io.gossamer.history.reports.export.Column.Type.TIME;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PeriodFigures;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesStep;
import io.gossamer.proto.SpanRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The columns of each exported table, and how they are filled from a record of type {@code T}. */
final class TableSchema<T> {
    private final List<Column> columns = new ArrayList<>();
    private final List<Getter<T>> getters = new ArrayList<>();

    private interface Getter<T> {
        @Nullable
        Object get(T record);
    }

    /** One step of a link or target. */
    record Step(SeriesEnd from, SeriesEnd to, SeriesStep step, PeriodFigures figures) {}

    /** A span and the node that received it. */
    record ReceivedSpan(String node, SpanRow span) {}

    private TableSchema<T> add(String name, Column.Type type, Getter<T> getter) {
        columns.add(new Column(name, type));
        getters.add(getter);
        return this;
    }

    List<Column> columns() {
        return columns;
    }

    List<@Nullable Object> row(T record) {
        List<@Nullable Object> row = new ArrayList<>(getters.size());
        getters.forEach(getter -> row.add(getter.get(record)));
        return row;
    }

    static TableSchema<Step> series(boolean targets) {
        TableSchema<Step> schema = new TableSchema<Step>()
                .add("time", TIME, r -> Instant.ofEpochMilli(r.step.getStartUnixMillis()))
                .add("step_seconds", INTEGER, r -> r.step.getLengthMillis() / 1000)
                .add("from_node", TEXT, r -> r.from.getName())
                .add("from_zone", TEXT, r -> r.from.getZone())
                .add(targets ? "target" : "to_node", TEXT, r -> r.to.getName());
        if (!targets) {
            schema.add("to_zone", TEXT, r -> r.to.getZone());
        }
        schema.add("sent", INTEGER, r -> r.step.getSent())
                .add("lost", INTEGER, r -> r.step.getLost())
                .add("up_seconds", DECIMAL, r -> r.figures.getUpSeconds())
                .add("degraded_seconds", DECIMAL, r -> r.figures.getDegradedSeconds())
                .add("down_seconds", DECIMAL, r -> r.figures.getDownSeconds())
                .add(
                        "rtt_min_seconds",
                        DECIMAL,
                        r -> r.figures.hasRttP50Seconds() ? r.step.getRttNanosMin() / 1e9 : null)
                .add(
                        "rtt_p50_seconds",
                        DECIMAL,
                        r -> r.figures.hasRttP50Seconds() ? r.figures.getRttP50Seconds() : null);
        if (!targets) {
            schema.add(
                    "rtt_p99_seconds",
                    DECIMAL,
                    r -> r.figures.hasRttP99Seconds() ? r.figures.getRttP99Seconds() : null);
        }
        return schema.add(
                "rtt_max_seconds", DECIMAL, r -> r.figures.hasRttP50Seconds() ? r.step.getRttNanosMax() / 1e9 : null);
    }

    static TableSchema<PastIncident> alerts() {
        return new TableSchema<PastIncident>()
                .add("id", TEXT, PastIncident::getId)
                .add("rule", TEXT, PastIncident::getRule)
                .add("severity", TEXT, PastIncident::getSeverity)
                .add("subject", TEXT, PastIncident::getSubject)
                .add("summary", TEXT, PastIncident::getSummary)
                .add("firing_at", TIME, r -> Instant.ofEpochMilli(Timestamps.toMillis(r.getFiringAt())))
                .add(
                        "resolved_at",
                        TIME,
                        r -> r.hasResolvedAt() ? Instant.ofEpochMilli(Timestamps.toMillis(r.getResolvedAt())) : null)
                .add(
                        "duration_seconds",
                        DECIMAL,
                        r -> r.hasResolvedAt()
                                ? (Timestamps.toMillis(r.getResolvedAt()) - Timestamps.toMillis(r.getFiringAt())) / 1e3
                                : null)
                .add("resolve_reason", TEXT, PastIncident::getResolveReason)
                .add("acknowledged_by", TEXT, PastIncident::getAcknowledgedBy)
                .add("silenced", BOOLEAN, PastIncident::getSilenced)
                .add("inhibited", BOOLEAN, PastIncident::getInhibited);
    }

    static TableSchema<ReceivedSpan> spans() {
        return new TableSchema<ReceivedSpan>()
                .add("time", TIME, r -> Instant.ofEpochSecond(0, r.span.getStartUnixNanos() / 1000 * 1000))
                .add("trace_id", TEXT, r -> r.span.getTraceId())
                .add("span_id", TEXT, r -> HexFormat.of().toHexDigits(r.span.getSpanId()))
                .add(
                        "parent_id",
                        TEXT,
                        r -> r.span.getParentId() == 0 ? null : HexFormat.of().toHexDigits(r.span.getParentId()))
                .add("node", TEXT, ReceivedSpan::node)
                .add("service", TEXT, r -> r.span.getService())
                .add("operation", TEXT, r -> r.span.getOperation())
                .add("remote_service", TEXT, r -> r.span.getRemoteService())
                .add("kind", TEXT, r -> r.span.getKind())
                .add("duration_seconds", DECIMAL, r -> r.span.getDurationNanos() / 1e9)
                .add("error", BOOLEAN, r -> r.span.getError());
    }
}
