package io.gossamer.metrics.series;

import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.scheduler.Scheduler;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.Rejection;
import io.gossamer.storage.series.SampleBatch;
import io.gossamer.storage.series.SeriesStore;
import io.gossamer.telemetry.clean.LabelMasker;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's series. The store is created, and its threads started, when the first sample arrives. Thread-safe. */
public final class LocalSeries implements SeriesSource, AutoCloseable {
    /** The name of series that PromQL does not see. */
    public static final String HIDDEN = "__otlp__";

    private static final Logger LOG = LoggerFactory.getLogger(LocalSeries.class);
    private static final long RETRY_NANOS = Duration.ofSeconds(5).toNanos();
    private static final String DESCRIPTIONS = "metadata/";
    private static final int DESCRIPTIONS_MAX = 20_000;
    private static final int DESCRIPTION_LENGTH_MAX = 1_000;

    private final Clock clock;
    private final Supplier<SeriesConfig> config;
    private final Path directory;

    /** A day may take minutes to expire, which must not delay the sync. */
    private final ScheduledExecutorService upkeep =
            Executors.newScheduledThreadPool(2, Niceness.threads("gossamer-series"));

    private final RejectionLog rejections = new RejectionLog();
    private final AtomicLong received = new AtomicLong();

    /** The hash of each stored description, by metric. */
    private final Map<String, Integer> described = new ConcurrentHashMap<>();

    private final CompletableFuture<Void> used = new CompletableFuture<>();
    private volatile @Nullable SeriesStore store;
    private volatile @Nullable String failure;
    private volatile SeriesStore.Usage lastUsage = new SeriesStore.Usage(0, Map.of(), 0, OptionalLong.empty());
    private volatile Optional<Supplier<LabelMasker>> masker = Optional.empty();
    private volatile String loss = "";
    private long lossNanos;
    private long nextAttemptNanos;
    private boolean closed;

    /** Work on the store. */
    public interface Work<T> {
        T run(SeriesStore store) throws StorageException;
    }

    public LocalSeries(Path directory, Clock clock, Supplier<SeriesConfig> config) {
        this.directory = directory;
        this.clock = clock;
        this.config = config;
        if (Files.isDirectory(directory)) {
            used.complete(null);
        }
        nextAttemptNanos = clock.monotonicNanos();
    }

    public SeriesConfig config() {
        return config.get();
    }

    public void maskWith(Supplier<LabelMasker> current) {
        masker = Optional.of(current);
    }

    Optional<LabelMasker> masker() {
        return masker.map(Supplier::get);
    }

    /** Runs an action once there is a store on disk, which may be now. */
    public void whenUsed(Runnable action) {
        used.thenRun(action);
    }

    /** Opens the store in the background as soon as there is one, and keeps it within its limits. */
    public void start(Scheduler scheduler) {
        whenUsed(() -> {
            scheduler.every(upkeep, Duration.ofSeconds(1), "Series log sync", this::sync);
            scheduler.every(upkeep, Duration.ofSeconds(5), "Series retention", this::maintain);
        });
    }

    private void sync() {
        SeriesStore open = store;
        if (open != null) {
            open.sync();
        }
    }

    private void maintain() {
        try {
            open().maintain(config().limits());
            lastUsage = open().usage();
            describeLoss(open());
            failure = null;
        } catch (StorageException e) {
            if (failure == null && !upkeep.isShutdown()) {
                LOG.warn("Maintenance of the series store failed and will be retried: {}", e.getMessage());
            }
            failure = e.getMessage();
        }
    }

    /** Counting a job's labels takes a moment, so it is repeated only every minute. */
    private void describeLoss(SeriesStore open) {
        long now = clock.monotonicNanos();
        Rejection worst = rejections.worstLimit(now).orElse(null);
        if (worst == null || config().limits().seriesMax() == 0) {
            loss = "";
        } else if (loss.isEmpty() || now - lossNanos > TimeUnit.MINUTES.toNanos(1)) {
            boolean ofJob = worst.reason() == Rejection.Reason.SOURCE_LIMIT;
            String job = ofJob
                    ? worst.source()
                    : lastUsage.activeBySource().entrySet().stream()
                            .max(Map.Entry.comparingByValue())
                            .map(Map.Entry::getKey)
                            .orElse("");
            loss = Escape.line("new series "
                    + (worst.source().isEmpty()
                            ? ""
                            : "of job " + Formats.quote(Escape.truncate(worst.source(), 40)) + " ")
                    + "exceed " + (ofJob ? "metrics.series_per_job_max" : "metrics.series_max")
                    + open.widestLabel(job, metric -> !metric.equals(HIDDEN))
                            .map(widest -> String.format(
                                    Locale.ROOT,
                                    "; label %s has %,d values in %s%s",
                                    Escape.truncate(widest.label(), 40),
                                    widest.values(),
                                    Escape.truncate(widest.metric(), 60),
                                    job.equals(worst.source())
                                            ? ""
                                            : " of the largest job, " + Formats.quote(Escape.truncate(job, 40))))
                            .orElse(""));
            lossNanos = now;
        }
    }

    /** Says that series were refused lately, and which label is the likely cause. Otherwise it is empty. Does not block. */
    public String loss() {
        return loss;
    }

    /** Returns the store, creating it if necessary. */
    public SeriesStore open() throws StorageException {
        SeriesStore current = store;
        return current == null ? create() : current;
    }

    private synchronized SeriesStore create() throws StorageException {
        SeriesStore current = store;
        if (current != null) {
            return current;
        }
        if (closed || clock.monotonicNanos() - nextAttemptNanos < 0) {
            throw new StorageException(closed ? "This node is shutting down" : String.valueOf(failure));
        }
        used.complete(null);
        try {
            current = SeriesStore.open(directory, config().freeBytesMin(), clock);
            store = current;
            failure = null;
            current.notes(DESCRIPTIONS).forEach((metric, text) -> described.put(metric, text.hashCode()));
            return current;
        } catch (StorageException e) {
            failure = e.getMessage();
            nextAttemptNanos = clock.monotonicNanos() + RETRY_NANOS;
            throw e;
        }
    }

    /** Runs work if there is a store on disk. Throws {@link CallFailure} if the store fails. */
    public <T> Optional<T> ifUsed(Work<T> work) {
        try {
            return used.isDone() ? Optional.of(work.run(open())) : Optional.empty();
        } catch (StorageException e) {
            throw unavailable(e);
        }
    }

    public static CallFailure unavailable(StorageException cause) {
        return new CallFailure(
                CallFailure.Kind.UNAVAILABLE, "the series store failed: " + cause.getMessage(), "", cause);
    }

    public Appender appender() {
        return new Appender(this, false);
    }

    /** An appender for old samples, to which no limit on series applies. */
    public Appender importer() {
        return new Appender(this, true);
    }

    Map<Rejection, Integer> append(SampleBatch batch, boolean unlimited) throws StorageException {
        Map<Rejection, Integer> rejected = unlimited ? open().merge(batch) : open().append(batch, config().limits());
        received.addAndGet(batch.size());
        return rejected;
    }

    List<String> report(Map<Rejection, Integer> rejected) {
        rejected.forEach((rejection, count) -> rejections.add(rejection, count, clock.monotonicNanos()));
        return rejected.entrySet().stream()
                .map(entry -> RejectionLog.describe(entry.getKey(), entry.getValue(), config().limits()))
                .sorted()
                .toList();
    }

    void describe(String metric, String type, String unit, String help) throws StorageException {
        SeriesStore open = open();
        String text = Escape.truncate(type + "\n" + unit.replace('\n', ' '), 100) + "\n"
                + Escape.truncate(help, DESCRIPTION_LENGTH_MAX);
        Integer known = described.get(metric);
        if (known == null
                ? described.size() < DESCRIPTIONS_MAX && metric.length() <= DESCRIPTION_LENGTH_MAX
                : known != text.hashCode()) {
            open.putNote(DESCRIPTIONS + metric, text);
            described.put(metric, text.hashCode());
        }
    }

    /** The name, type, unit and help of each described metric. */
    public List<List<String>> descriptions() {
        return ifUsed(open -> open.notes(DESCRIPTIONS)).orElse(Map.of()).entrySet().stream()
                .map(entry -> Stream.concat(
                                Stream.of(entry.getKey()),
                                Stream.of(entry.getValue().split("\n", 3)))
                        .toList())
                .toList();
    }

    @Override
    public void select(List<Matcher> matchers, long fromMillis, long toMillis, BiConsumer<Labels, Samples> visitor) {
        ifUsed(StoredSeries::new).ifPresent(stored -> stored.select(matchers, fromMillis, toMillis, visitor));
    }

    @Override
    public void selectLabels(List<Matcher> matchers, long fromMillis, long toMillis, Consumer<Labels> visitor) {
        ifUsed(StoredSeries::new).ifPresent(stored -> stored.selectLabels(matchers, fromMillis, toMillis, visitor));
    }

    public void register(Registry registry) {
        registry.addProblems(this::problems);
        registry.limits()
                .watch(
                        "metrics.disk_max",
                        "blocks of metrics rolled up or deleted early",
                        "raise it, or lower metrics.retention",
                        () -> {
                            SeriesStore open = store;
                            return open == null ? 0 : open.droppedForSpace();
                        });
        MeterRegistry meters = registry.metrics().meters();
        Gauge.builder("gossamer.series.active", () -> lastUsage.activeSeries())
                .description("Series with a sample in the last hour")
                .register(meters);
        Gauge.builder("gossamer.series.disk.bytes", () -> lastUsage.diskBytes())
                .description("Size of the series store")
                .register(meters);
        FunctionCounter.builder("gossamer.series.samples", received, AtomicLong::get)
                .description("Samples offered to the series store")
                .register(meters);
        FunctionCounter.builder("gossamer.series.samples.dropped", rejections, RejectionLog::total)
                .description("Samples that the series store refused")
                .register(meters);
    }

    private List<String> problems() {
        Optional<String> broken =
                Optional.ofNullable(store).flatMap(SeriesStore::problem).or(() -> Optional.ofNullable(failure));
        return Stream.concat(
                        broken.map(problem -> "Metrics cannot be stored: " + problem).stream(),
                        rejections.problems(config().limits(), clock.monotonicNanos()).stream())
                .toList();
    }

    @Override
    public synchronized void close() {
        closed = true;
        upkeep.shutdownNow();
        SeriesStore open = store;
        if (open != null) {
            open.close();
        }
    }
}
