package io.gossamer.metrics;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.ControlView;
import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.metrics.MetricsRegistry;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.history.HistoryStore;
import io.gossamer.history.hosts.HostsModule;
import io.gossamer.inventory.targets.Discovery;
import io.gossamer.inventory.targets.ScrapeRegistry;
import io.gossamer.metrics.builtin.HostSource;
import io.gossamer.metrics.builtin.LinkSource;
import io.gossamer.metrics.builtin.NodeSource;
import io.gossamer.metrics.builtin.ProgramSource;
import io.gossamer.metrics.copy.CopiedSeries;
import io.gossamer.metrics.copy.LostTargets;
import io.gossamer.metrics.copy.SeriesFeed;
import io.gossamer.metrics.discovery.PeerTargets;
import io.gossamer.metrics.export.RemoteWriters;
import io.gossamer.metrics.ingest.RemoteWriteReceiver;
import io.gossamer.metrics.otlp.OtlpStore;
import io.gossamer.metrics.query.MeshQueries;
import io.gossamer.metrics.query.PrometheusApi;
import io.gossamer.metrics.query.QueryService;
import io.gossamer.metrics.scrape.BuiltInJob;
import io.gossamer.metrics.scrape.Scraper;
import io.gossamer.metrics.scrape.SelfScraper;
import io.gossamer.metrics.series.Appender;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.metrics.series.SeriesConfig;
import io.gossamer.metrics.series.SeriesService;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.model.RaftView;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.clean.LabelMasker;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Scrapes and stores series, and answers PromQL. It starts no thread and opens no store until there is a job, a sample, a span or a query. */
public final class MetricsModule implements NodeModule, ScrapeRegistry {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsModule.class);

    private final NodeContext context;
    private final MembershipModule membership;
    private final MirrorModule mirror;
    private final Consumer<Caller> requireSender;
    private final BooleanSupplier accepting;
    private final Supplier<Optional<TraceStore>> traces;
    private final LocalSeries series;
    private final OtlpStore otlp;
    private final Scraper scraper;
    private final SelfScraper self;
    private final NodeSource source;
    private final MeshQueries queries;
    private final RemoteWriters writers;

    /** One thread decodes all requests, which bounds their CPU and heap. */
    private final WorkerPool ingest;

    private final WorkerPool migration;
    private final CompletableFuture<Void> migrated = new CompletableFuture<>();
    private volatile Optional<String> migrationProblem = Optional.empty();
    private volatile boolean closed;

    /**
     * @param requireSender throws for a caller that may not send telemetry
     * @param accepting whether this node accepts telemetry at all
     * @param traces the store in which earlier releases kept application metrics
     */
    public MetricsModule(
            NodeContext context,
            MembershipModule membership,
            Supplier<RaftView> raft,
            MirrorModule mirror,
            MetricsRegistry meters,
            Consumer<Caller> requireSender,
            BooleanSupplier accepting,
            Supplier<Optional<TraceStore>> traces) {
        this.context = context;
        this.membership = membership;
        this.mirror = mirror;
        this.requireSender = requireSender;
        this.accepting = accepting;
        this.traces = traces;
        series = new LocalSeries(
                context.dataDirectory().resolve("series"),
                context.clock(),
                () -> context.config().section(SeriesConfig.SECTION));
        otlp = new OtlpStore(series, context.clock(), context.config().node().name());
        if (Files.isDirectory(context.dataDirectory().resolve("traces"))) {
            otlp.expect(migrated);
        } else {
            migrated.complete(null);
        }
        scraper =
                new Scraper(context, mirror.presence(), raft, new PeerTargets(membership), series, this::queryScrapes);
        source = new NodeSource(series, this::ownLabels, this::awaitOwnMetrics);
        self = new SelfScraper(context, membership::view, series, meters, source::isFromHistory);
        queries = new MeshQueries(
                context,
                membership,
                series,
                new CopiedSeries(source, mirror.holder(), mirror.presence(), scraper::isOrphaned, context.clock()),
                scraper::targets);
        mirror.add(new SeriesFeed(series, context.clock()));
        mirror.add(LostTargets.feed(scraper::localTargets));
        writers = new RemoteWriters(context, series);
        mirror.add(writers.feed());
        ingest = new WorkerPool(Niceness.threads("gossamer-remote-write"), 1, context.apiTally());
        migration = new WorkerPool(Niceness.threads("gossamer-series-migration"), 1, context.apiTally());
    }

    private QueryResult queryScrapes(String text, long millis, boolean anyNode) {
        return queries.query(text, Steps.instant(millis), Duration.ofSeconds(10), node -> anyNode);
    }

    /** Completes once rules may read this node after its start. If it has a copy, others have ended the series that vanished meanwhile. */
    public CompletableFuture<Boolean> caughtUp() {
        return mirror.config().enabled() ? CompletableFuture.completedFuture(true) : scraper.caughtUp();
    }

    /** See {@link Scraper#notScraped}. */
    public Set<Long> notScraped() {
        return scraper.notScraped();
    }

    /** The instances and nodes whose targets this node scrapes in place of a missing member. */
    public Set<String> takenOver() {
        return scraper.takenOver();
    }

    private Labels ownLabels() {
        return SelfScraper.labels(membership.profile());
    }

    private void awaitOwnMetrics() {
        self.start().join();
    }

    /** Adds the history of this host, its links and its targets, and records the counts of requests from the first one on. */
    public void addSources(
            HostsModule hosts, HistoryStore history, Supplier<ControlView> control, List<Topic<?>> requests) {
        source.add(new HostSource(this::ownLabels, context.clock(), hosts::read));
        source.add(new ProgramSource(this::ownLabels, context.clock(), hosts::readWithPrograms));
        source.add(new LinkSource(this::ownLabels, context.clock(), history, membership::view, control));
        requests.forEach(topic -> topic.subscribe(any -> self.start()));
    }

    /** Records this node's own metrics from now on, unless it already does. Does not block. */
    public void recordOwnMetrics() {
        self.start();
    }

    /** Says how the entries under a {@code DiscoveryType}'s key are opened. Must be called before {@link #start}. */
    @Override
    public void addDiscovery(ConfigKey<?> key, Discovery.Factory factory) {
        scraper.addDiscovery(key, factory);
    }

    /** Must be called before {@link #start}. */
    @Override
    public void addJob(ScrapeRegistry.Job job) {
        scraper.addJob(new BuiltInJob(job.name(), job.settings(), job.targets(), job.tls()));
    }

    /** Must be called before {@link #start}. */
    public void maskLabelsWith(Supplier<LabelMasker> masker) {
        series.maskWith(masker);
    }

    /** Where application metrics go. */
    public OtlpStore otlp() {
        return otlp;
    }

    public MeshQueries queries() {
        return queries;
    }

    /** The series that this node has stored. */
    public SeriesSource stored() {
        return series;
    }

    /** Writes series to this node's store. */
    public Appender appender() {
        return series.appender();
    }

    @Override
    public void register(Registry registry) {
        series.register(registry);
        context.disk().watchTelemetry(series::loss);
        queries.register(registry);
        new QueryService(queries, membership, context.clock()).register(registry.rpcs());
        new SeriesService(series, context.scheduler().readers(), mirror.recipients()).register(registry.rpcs());
        new PrometheusApi(queries, context.clock()).register(registry.http());
        new RemoteWriteReceiver(series, this::admit, ingest).register(registry.http());
        scraper.register(registry);
        writers.register(registry);
        registry.limits()
                .watch(
                        "one OTLP point per series and time",
                        "points are missing in PromQL",
                        "give them an attribute that tells them apart",
                        otlp::collisions);
        registry.addProblems(self::problems);
        registry.addProblems(() -> migrationProblem.stream().toList());
    }

    private void admit(Caller caller) {
        if (!accepting.getAsBoolean()) {
            throw new CallFailure(CallFailure.Kind.FORBIDDEN, "this node accepts no telemetry", "set tracing.enabled");
        }
        requireSender.accept(caller);
    }

    @Override
    public void start() {
        series.start(context.scheduler());
        series.whenUsed(self::start);
        series.whenUsed(writers::start);
        scraper.startIfNeeded();
        if (!migrated.isDone()) {
            migration.execute(this::migrate);
        }
    }

    @Override
    public Runnable prepareReload(GossamerConfig config) {
        return scraper::startIfNeeded;
    }

    private void migrate() {
        try {
            Optional<TraceStore> store = traces.get();
            if (store.isPresent()) {
                otlp.migrate(store.get(), () -> !closed);
            }
            migrated.complete(null);
        } catch (StorageException | RuntimeException e) {
            migrated.completeExceptionally(e);
            if (!closed) {
                LOG.warn("Failed to copy older application metrics to the series store", e);
                migrationProblem = Optional.of("Application metrics from before the upgrade may be missing ("
                        + e.getMessage() + "); restart the node to copy them again");
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        scraper.close();
        writers.close();
        self.close();
        queries.close();
        ingest.close();
        migration.close();
        series.close();
    }
}
