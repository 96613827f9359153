package io.gossamer.daemon.exporters;

import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.telemetry.TelemetryModule;
import io.gossamer.tracing.api.TraceQueryModule;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** Exports {@link SpanSeries}. Its timer starts with the first span. */
public final class SpanSeriesModule implements NodeModule {
    private final NodeContext context;
    private final TelemetryModule telemetry;
    private final TraceQueryModule queries;

    public SpanSeriesModule(NodeContext context, TelemetryModule telemetry, TraceQueryModule queries) {
        this.context = context;
        this.telemetry = telemetry;
        this.queries = queries;
    }

    @Override
    public void register(Registry registry) {
        int labelSetsMax = context.config().section(SpanSeriesConfig.SECTION).labelSetsMax();
        if (labelSetsMax == 0) {
            return;
        }
        SpanSeries series = new SpanSeries(
                registry.metrics().meters().getPrometheusRegistry(),
                labelSetsMax,
                queries::calleeOf,
                queries::unawareClients,
                context.clock());
        AtomicBoolean started = new AtomicBoolean();
        telemetry.spans().subscribe(spans -> {
            if (!started.getAndSet(true)) {
                context.scheduler().every(Duration.ofSeconds(1), "span series", series::tick);
            }
            series.onSpans(spans);
        });
    }
}
