package io.gossamer.metrics.scrape;

import io.gossamer.core.metrics.MetricsRegistry;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.os.Niceness;
import io.gossamer.metrics.series.Appender;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.metrics.series.SampleSink;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeProfile;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.storage.database.StorageException;
import io.gossamer.text.Url;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records this node's own {@code /metrics}, as a Prometheus with the shipped configuration would. It does nothing until it is started. */
public final class SelfScraper implements AutoCloseable {
    private static final String JOB = "gossamer";

    /** Counters that appear with their first span, call or sample. */
    private static final List<String> STARTED_AT_ZERO = List.of(
            "traces_",
            "gossamer_service_requests_",
            "gossamer_service_errors_",
            "gossamer_service_duration_",
            "gossamer_calls_total",
            "gossamer_calls_failed_",
            "gossamer_calls_observed_",
            "gossamer_call_duration_",
            "gossamer_call_connections_opened_",
            "gossamer_database_sampled_",
            "gossamer_database_statement_");

    private final NodeContext context;
    private final Supplier<MembershipView> members;
    private final LocalSeries series;
    private final MetricsRegistry registry;
    private final Predicate<Labels> skipped;
    private final Duration interval;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Niceness.threads("gossamer-self-scrape"));
    private final AtomicBoolean started = new AtomicBoolean();
    private final CompletableFuture<Boolean> first = new CompletableFuture<>();
    private volatile List<String> problems = List.of();

    private @Nullable ScrapeRecorder recorder;
    private final Set<Labels> counters = new HashSet<>();
    private long previousMillis;

    public SelfScraper(
            NodeContext context,
            Supplier<MembershipView> members,
            LocalSeries series,
            MetricsRegistry registry,
            Predicate<Labels> skipped) {
        this.context = context;
        this.members = members;
        this.series = series;
        this.registry = registry;
        this.skipped = skipped;
        interval = context.config().section(ScrapeConfig.SECTION).ownInterval();
        previousMillis = context.clock().wallMillis();
    }

    /** The labels of a node's built-in series. */
    public static Labels labels(NodeProfile node) {
        return labels(node.name(), node.zone().path());
    }

    public static Labels labels(String node, String zone) {
        return Labels.of("instance", node, "job", JOB, "node", node, "zone", zone.isEmpty() ? "(none)" : zone);
    }

    /** Does not block. The result completes with the first recording, or after two seconds. */
    public CompletableFuture<Boolean> start() {
        if (interval.isZero()) {
            first.complete(false);
        } else if (!started.get() && !started.getAndSet(true)) {
            first.completeOnTimeout(false, 2, TimeUnit.SECONDS);
            context.scheduler().after(thread, Duration.ZERO, "Recording own metrics", this::record);
            context.scheduler().every(thread, interval, "Recording own metrics", this::record);
        }
        return first;
    }

    public List<String> problems() {
        return problems;
    }

    private void record() {
        MembershipView view = members.get();
        Optional<Member> self = view.member(view.self());
        if (self.isEmpty()) {
            return;
        }
        // Whole seconds compress well. The first samples are dated earlier, so that the query that caused them finds
        // them.
        long millis = context.clock().wallMillis() / 1000 * 1000 - (recorder == null ? 1000 : 0);
        ScrapeTarget target = new ScrapeTarget(
                ScrapeJob.withDefaults(JOB),
                Url.http("http://localhost/metrics"),
                labels(self.get().profile()),
                interval,
                interval);
        if (recorder == null) {
            recorder = new ScrapeRecorder(target);
            // A zero among the samples of the last process would count its totals again.
            previousMillis = Math.max(previousMillis, millis - interval.toMillis());
        }
        recorder.retarget(target);
        try {
            long startNanos = context.clock().monotonicNanos();
            StringReader text = new StringReader(registry.scrape("this node"));
            double seconds = TimeUnit.NANOSECONDS.toMicros(context.clock().monotonicNanos() - startNanos) / 1e6;
            Appender appender = series.appender();
            recorder.record(text, false, millis, seconds, new Filter(appender));
            addSilentMembers(view, millis, appender);
            appender.commit();
            problems = List.of();
        } catch (IOException unusable) {
            problems = List.of("This node's own metrics are not recorded: " + unusable.getMessage());
        } catch (StorageException unwritable) {
            // The store reports its own problems.
        }
        previousMillis = millis;
        first.complete(true);
    }

    /**
     * A node that is down cannot say so, so the first of the others does. One that hears nobody may be cut off itself, and reports only if it
     * has just one peer.
     */
    private static void addSilentMembers(MembershipView view, long millis, Appender appender) throws StorageException {
        List<Member> others = view.members().stream()
                .filter(member ->
                        member.state() != MemberState.LEFT && !member.id().equals(view.self()))
                .toList();
        boolean isolated = view.isolatedSinceNanos().isPresent();
        boolean reports = isolated
                ? others.size() == 1
                : others.stream()
                        .noneMatch(member ->
                                member.state().isCounted() && member.id().compareTo(view.self()) < 0);

        for (Member member : others) {
            if (reports && (isolated || !member.state().isCounted())) {
                appender.add(labels(member.profile()).with(Labels.NAME, "up"), millis, 0);
            }
        }
    }

    /** Leaves out the skipped series, and starts new counters at zero, or {@code increase} would miss their first requests. */
    private final class Filter implements SampleSink {
        private final SampleSink next;

        Filter(SampleSink next) {
            this.next = next;
        }

        @Override
        public void add(Labels labels, long timeMillis, double value) throws StorageException {
            if (Samples.isStale(value)) {
                counters.remove(labels);
            } else if (STARTED_AT_ZERO.stream().anyMatch(labels.metricName()::startsWith) && counters.add(labels)) {
                next.add(labels, Math.min(previousMillis + 1, timeMillis - 1), 0);
            }
            if (!skipped.test(labels)) {
                next.add(labels, timeMillis, value);
            }
        }

        @Override
        public void add(Labels labels, long timeMillis, Histogram histogram) throws StorageException {
            next.add(labels, timeMillis, histogram);
        }

        @Override
        public void describe(String metric, String type, String unit, String help) throws StorageException {
            next.describe(metric, type, unit, help);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
