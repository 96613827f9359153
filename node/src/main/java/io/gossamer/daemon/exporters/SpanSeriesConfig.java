package io.gossamer.daemon.exporters;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.value.Scalars;
import java.util.List;

/** Settings of the span and service-graph series. */
public record SpanSeriesConfig(int labelSetsMax) {
    private static final ConfigKey<Integer> LABEL_SETS_MAX = ConfigKey.of(
            "tracing.span_metrics_max",
            Scalars.whole(0, 5_000),
            "500",
            "Label sets of traces_spanmetrics_* and of traces_service_graph_* in /metrics; 0 turns both off.");

    public static final ConfigSection<SpanSeriesConfig> SECTION = ConfigSection.of(
            List.of(LABEL_SETS_MAX), (values, context) -> new SpanSeriesConfig(values.get(LABEL_SETS_MAX)));

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
