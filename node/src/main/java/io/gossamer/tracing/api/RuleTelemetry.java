package io.gossamer.tracing.api;

import io.gossamer.config.ConfigSection;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.metrics.rules.RulesConfig;
import io.gossamer.metrics.rules.Telemetry;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.tracing.ingest.SkewedLogs;
import io.gossamer.tracing.query.LogCounts;
import io.gossamer.tracing.query.TraceQlQueries;
import io.gossamer.tracing.traceql.Query;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Gives rules their spans and logs. */
public record RuleTelemetry(TraceQlQueries queries, Supplier<Optional<TraceStore>> store, SkewedLogs skewed)
        implements Telemetry {
    @Override
    public TraceQlReply traceQl(TraceQlRequest request) {
        return queries.run(request);
    }

    @Override
    public Map<String, Long> countLogs(SearchLogsRequest filter, BooleanSupplier expired) {
        Optional<TraceStore> open = store.get();
        try {
            return open.isEmpty() ? Map.of() : LogCounts.count(open.get(), skewed, filter, expired);
        } catch (StorageException failed) {
            throw new CallFailure(
                    CallFailure.Kind.UNAVAILABLE, "the logs cannot be read: " + failed.getMessage(), "", failed);
        }
    }

    /** Registers the rules' settings. It is here because they are checked against TraceQL, which lies above their package. */
    public static final class Settings implements ConfigSection.Provider {
        public static final ConfigSection<RulesConfig> SECTION =
                RulesConfig.section(new RulesConfig.Syntax(Settings::checkTraceQl, LogCounts::checkAttributes));

        private static void checkTraceQl(String text) {
            Query query = Query.parse(text);
            if (query.isSearch() || query.isComparison()) {
                throw new IllegalArgumentException("must be a metrics query, such as '{ status = error } | rate()'");
            }
        }

        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
