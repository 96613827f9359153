package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.AppMetric;
import io.gossamer.proto.AppMetricSeries;
import io.gossamer.proto.AppMetricsReply;
import io.gossamer.proto.AppMetricsRequest;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Deployment;
import io.gossamer.storage.trace.internal.MetricSource;
import io.gossamer.telemetry.query.QueryRun;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Application metrics: listing them, and reading one metric's series from every shard. */
final class MetricQuery {
    private static final int SERIES_MAX = 100;
    private static final int POINTS_MAX = 400;
    /** The most that one node lists. */
    private static final int LIST_BYTES_MAX = 4 << 20;

    /** The attributes of a sender that may tell equal series apart, the most readable first. */
    private static final List<String> SENDER_KEYS = List.of(
            "deployment.environment.name",
            "deployment.environment",
            "service.namespace",
            "k8s.namespace.name",
            "k8s.pod.name",
            "instance",
            "gossamer.resource");

    private MetricQuery() {}

    static AppMetricsReply.Builder run(QueryRun run, AppMetricsRequest request, TimeRange range) {
        AppMetricsReply.Builder reply =
                AppMetricsReply.newBuilder().setStepSeconds((int) (stepNanos(range) / 1_000_000_000));
        Map<String, AppMetric> metrics = new TreeMap<>();
        Set<String> holders = new HashSet<>();
        ShardRequest.Builder read = range.request().setMetrics(request);
        run.askAll(read).forEach((node, shard) -> {
            shard.getMetrics().getCoverage().getWarningsList().forEach(run::warn);
            for (AppMetric metric : shard.getMetrics().getMetricsList()) {
                metrics.merge(metric.getName(), metric, MetricQuery::merge);
                holders.add(node);
            }
        });
        if (!request.getName().isEmpty() && !holders.isEmpty()) {
            boolean allFit = metrics.values().stream().allMatch(metric -> metric.getSeries() <= SERIES_MAX);
            run.ask(holders, read.setLimit(allFit ? SERIES_MAX : Math.max(1, SERIES_MAX / holders.size())))
                    .forEach((node, shard) -> {
                        shard.getMetrics().getCoverage().getWarningsList().forEach(run::warn);
                        shard.getMetrics()
                                .getSeriesList()
                                .forEach(series ->
                                        reply.addSeries(series.toBuilder().setNode(node)));
                        if (shard.getTruncated()) {
                            run.warn("This metric has more than " + SERIES_MAX
                                    + " series and some are left out. Choose a service to see others.");
                        }
                    });
        }
        return reply.addAllMetrics(metrics.values());
    }

    /** Lists the matching metrics, with the points of up to {@code seriesMax} series. */
    static void read(MetricSource store, ShardRequest request, int seriesMax, ShardReply.Builder reply)
            throws StorageException {
        AppMetricsRequest wanted = request.getMetrics();
        TimeRange range = new TimeRange(request.getFromNanos(), request.getToNanos());
        AppMetricsReply.Builder out = reply.getMetricsBuilder();
        Map<String, AppMetric> metrics = new TreeMap<>();
        Set<String> warnings = new TreeSet<>();
        store.warning().ifPresent(warnings::add);
        List<Map<String, String>> senders = new ArrayList<>();
        AtomicLong listBytes = new AtomicLong();
        Deployment filter = new Deployment(wanted.getEnvironment(), wanted.getNamespace(), "", "");
        store.series(name -> wanted.getName().isEmpty() || wanted.getName().equals(name), series -> {
            if ((!wanted.getService().isEmpty() && !wanted.getService().equalsIgnoreCase(series.service()))
                    || !Deployment.of(key -> series.resource().getOrDefault(key, ""))
                            .matches(filter)) {
                return;
            }
            AppMetric metric = AppMetric.newBuilder()
                    .setName(series.name())
                    .setType(MetricSteps.type(series))
                    .setUnit(series.unit())
                    .setDescription(series.description())
                    .addServices(series.service())
                    .setSeries(1)
                    .build();
            AppMetric known = metrics.get(series.name());
            if ((known == null || !known.getServicesList().contains(series.service()))
                    && listBytes.addAndGet(metric.getSerializedSize()) > LIST_BYTES_MAX) {
                warnings.add("There are too many metrics to list. Choose a service to see the rest.");
                return;
            }
            metrics.merge(series.name(), metric, MetricQuery::merge);
            if (out.getSeriesCount() >= Math.min(SERIES_MAX, seriesMax)) {
                reply.setTruncated(true);
                return;
            }
            List<AppMetricSeries.Point> points =
                    MetricSteps.read(store, series, range, stepNanos(range), warnings::add);
            if (!points.isEmpty()) {
                senders.add(series.resource());
                AppMetricSeries.Builder plotted = out.addSeriesBuilder()
                        .setService(series.service())
                        .putAllAttributes(series.attributes())
                        .addAllPoints(points);
                Optional.ofNullable(series.resource().get("service.instance.id"))
                        .ifPresent(id -> plotted.putAttributes("service.instance.id", id));
            }
        });
        SENDER_KEYS.forEach(
                key -> tellApart(out, key, index -> senders.get(index).getOrDefault(key, "")));
        tellApart(out, "stream", index -> Integer.toString(index + 1));
        out.addAllMetrics(metrics.values()).getCoverageBuilder().addAllWarnings(warnings);
    }

    /** Adds an attribute to the series that have equal labels, if they differ in it. */
    private static void tellApart(AppMetricsReply.Builder out, String key, IntFunction<String> values) {
        IntStream.range(0, out.getSeriesCount())
                .boxed()
                .collect(Collectors.groupingBy(index -> Map.entry(
                        out.getSeriesOrBuilder(index).getService(),
                        Map.copyOf(out.getSeriesOrBuilder(index).getAttributesMap()))))
                .values()
                .stream()
                .filter(equal -> equal.stream().map(values::apply).distinct().count() > 1)
                .flatMap(List::stream)
                .filter(index -> !values.apply(index).isEmpty()
                        && !out.getSeriesOrBuilder(index).containsAttributes(key))
                .forEach(index -> out.getSeriesBuilder(index).putAttributes(key, values.apply(index)));
    }

    private static long stepNanos(TimeRange range) {
        return Math.min(120, 1 + (range.endMinute() - range.firstMinute()) / POINTS_MAX) * TimeRange.MINUTE_NANOS;
    }

    private static AppMetric merge(AppMetric a, AppMetric b) {
        Set<String> services = new TreeSet<>(a.getServicesList());
        services.addAll(b.getServicesList());
        return a.toBuilder()
                .clearServices()
                .addAllServices(services)
                .setSeries(a.getSeries() + b.getSeries())
                .build();
    }
}
