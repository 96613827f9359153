package io.gossamer.telemetry;

import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.AccessPolicy;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.mirror.MergedCopy;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.proto.IngestStatusReply;
import io.gossamer.proto.TraceIngestGrpc;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.SeriesStore;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.LogSelection;
import io.gossamer.storage.trace.internal.MetricSource;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.gossamer.telemetry.clean.LabelMasker;
import io.gossamer.telemetry.clean.RedactionRules;
import io.gossamer.telemetry.clean.SecretDigest;
import io.gossamer.telemetry.config.TracingConfig;
import io.gossamer.telemetry.ingest.GrpcReceiver;
import io.gossamer.telemetry.ingest.HostLogBatch;
import io.gossamer.telemetry.ingest.HttpReceiver;
import io.gossamer.telemetry.ingest.IngestAccess;
import io.gossamer.telemetry.ingest.IngestCounters;
import io.gossamer.telemetry.ingest.IngestGate;
import io.gossamer.telemetry.ingest.IngestPipeline;
import io.gossamer.telemetry.ingest.IngestQueue;
import io.gossamer.telemetry.ingest.MetricStore;
import io.gossamer.telemetry.ingest.OriginEnricher;
import io.gossamer.telemetry.ingest.SkewedLogs;
import io.gossamer.telemetry.ingest.StorageReport;
import io.gossamer.telemetry.ingest.StoreHolder;
import io.gossamer.telemetry.keep.CopyService;
import io.gossamer.telemetry.keep.DirectoryService;
import io.gossamer.telemetry.keep.Forwarder;
import io.gossamer.telemetry.keep.KeepDecisions;
import io.gossamer.telemetry.keep.KeptFeed;
import io.gossamer.telemetry.keep.LogFeed;
import io.gossamer.telemetry.keep.PinService;
import io.gossamer.telemetry.keep.Sampler;
import io.gossamer.telemetry.keep.SpanFeed;
import io.gossamer.telemetry.keep.TracePeers;
import io.gossamer.telemetry.keep.TraceRouter;
import io.gossamer.telemetry.keep.TransferService;
import io.gossamer.telemetry.query.WarmUps;
import io.gossamer.tracing.clean.SpanProcessor;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives, stores, samples and forwards application telemetry. It starts no thread and opens no store until some arrives.
 *
 * <p>One low-priority thread decodes and stores all requests. That bounds ingest to one core and to one decoded request in memory.
 */
public final class TelemetryModule implements NodeModule {
    private static final Logger LOG = LoggerFactory.getLogger(TelemetryModule.class);
    private static final long QUEUE_BYTES = 40L << 20;
    private static final Duration SECOND = Duration.ofSeconds(1);

    public interface StoreTask {
        void run(TraceStore store) throws StorageException;
    }

    private final NodeContext context;
    private final SkewedLogs skewedLogs = new SkewedLogs();
    private final MeterRegistry meters;
    private final ExecutorService ingestThread = Executors.newSingleThreadExecutor(Niceness.threads("gossamer-ingest"));
    /** Copying and forwarding may each wait for the network without delaying the log sync. */
    private final ScheduledExecutorService upkeepThreads =
            Executors.newScheduledThreadPool(4, Niceness.threads("gossamer-tracing"));

    private final CompletableFuture<Void> storeUsed = new CompletableFuture<>();
    private final AtomicLong diskBytes = new AtomicLong();
    private final WarmUps warmUps = new WarmUps();
    private final Topic<SpanBatch> spans = new Topic<>("stored spans");
    private final Topic<List<LogEntry>> sentLogs = new Topic<>("received logs");
    private final Topic<List<LogEntry>> hostLogs = new Topic<>("host logs");

    private final Topic<LogSelection> deletedLogs = new Topic<>("deleted logs");
    private final long diskBudgetBytes;
    private final StoreHolder stores;
    private final IngestGate gate;
    private final TracePeers peers;
    private final TraceRouter router;
    private final DirectoryService directory;
    private final Sampler sampler;
    private final CopyService copies;
    private final KeptFeed kept;
    private final MergedCopy keptCopy;
    private final MirrorModule mirror;
    private final Forwarder forwarder;
    private final SecretDigest digest;
    private volatile LabelMasker labelMasker;
    private final CompletableFuture<IngestPipeline> registeredPipeline = new CompletableFuture<>();
    private final CompletableFuture<MetricStore> metrics = new CompletableFuture<>();
    private volatile Optional<Predicate<InetAddress>> pods = Optional.empty();
    private volatile Optional<String> damage = Optional.empty();

    /** The store whose rebuild was last announced. */
    private volatile @Nullable TraceStore announced;

    public TelemetryModule(
            NodeContext context,
            MembershipModule membership,
            MirrorModule mirror,
            MeterRegistry meters,
            SecretDigest digest) {
        this.meters = meters;
        this.digest = digest;
        labelMasker =
                new LabelMasker(context.config().section(TracingConfig.SECTION).redaction(), digest);
        this.context = context;
        Supplier<TracingConfig> config = () -> context.config().section(TracingConfig.SECTION);
        KeepDecisions decisions = new KeepDecisions();
        diskBudgetBytes = config.get().limits().diskBytes();
        stores = new StoreHolder(
                context.dataDirectory().resolve("traces"),
                this::limits,
                context.clock(),
                () -> storeUsed.complete(null));
        gate = new IngestGate(
                config,
                stores,
                new IngestQueue(QUEUE_BYTES, ingestThread, context.clock()::monotonicNanos),
                new IngestCounters(meters, context.clock()),
                () -> pods);
        peers = new TracePeers(membership);
        router = new TraceRouter(context.self().toString(), decisions::add);
        directory = new DirectoryService(context.self().toString(), router, peers, config, context.clock());
        sampler = new Sampler(router, decisions, config, context.clock(), meters);
        copies = new CopyService(peers, gate);
        this.mirror = mirror;
        kept = new KeptFeed(copies, gate, mirror.presence());
        keptCopy = mirror.merging(kept);
        hostLogs.subscribe(skewedLogs::note);
        addFeeds();
        forwarder = new Forwarder(config, context.clock(), meters);
    }

    private void addFeeds() {
        Supplier<Optional<Duration>> everythingFor =
                () -> mirror.config().everything() ? Optional.of(limits().retention()) : Optional.empty();
        mirror.add(new SpanFeed(stores, everythingFor));
        for (boolean errors : List.of(true, false)) {
            LogFeed feed = new LogFeed(errors, stores, everythingFor, context.clock(), kept::noteAdopted);
            sentLogs.subscribe(feed::noteArrival);
            hostLogs.subscribe(feed::noteArrival);
            mirror.add(feed);
        }
    }

    /**
     * Returns the store, or nothing if this node never received telemetry. Ask again for each query, since a failed store is replaced.
     * May block; throws {@link CallFailure} if there is a store that cannot be opened.
     */
    public Optional<TraceStore> store() {
        return stores.query(store -> store);
    }

    /** The spans of each request once they are stored, without duplicates. Published on the ingest thread. */
    public Topic<SpanBatch> spans() {
        return spans;
    }

    /** The logs that applications sent, once they are cleaned and stored. Published on the ingest thread. */
    public Topic<List<LogEntry>> sentLogs() {
        return sentLogs;
    }

    /** The same of the logs that this node read by itself. */
    public Topic<List<LogEntry>> hostLogs() {
        return hostLogs;
    }

    /** Each new deletion, once its lines are hidden. Whoever remembers text of {@link #hostLogs} or {@link #sentLogs} must forget it. */
    public Topic<LogSelection> deletedLogs() {
        return deletedLogs;
    }

    /** Sets where application metrics are kept. Must be called before {@link #register}. */
    public void keepMetricsIn(MetricStore store) {
        metrics.complete(store);
    }

    /** The application metrics that have points since a time, or nothing if this node has no series. May block, like {@link #store}. */
    public Optional<MetricSource> metrics(long sinceNanos) {
        return metrics.join().reader(sinceNanos);
    }

    /** The same from the copy of another node's series. */
    public MetricSource metrics(SeriesStore copy, long sinceNanos) {
        return metrics.join().reader(copy, sinceNanos);
    }

    /** Masks the labels of metrics that do not arrive as OTLP. It is replaced when the rules change. */
    public LabelMasker labelMasker() {
        RedactionRules rules = gate.config().get().redaction();
        if (!labelMasker.rules().equals(rules)) {
            labelMasker = new LabelMasker(rules, digest);
        }
        return labelMasker;
    }

    /** Wraps the servers' policy, so that telemetry which it refuses shows in the ingest status. */
    public AccessPolicy recordingRefusals(AccessPolicy policy) {
        return new IngestAccess(policy, gate.counters());
    }

    /** Throws {@link CallFailure} for a caller that may not send telemetry. Changes and job reports follow the same rule. */
    public void requireSender(Caller caller) {
        if (!gate.allows(caller)) {
            throw new CallFailure(
                    CallFailure.Kind.FORBIDDEN,
                    "reports from this address are not accepted",
                    "add its network to tracing.allow_from, or use a token");
        }
    }

    /** Treats the addresses of this node's pods as if they were in {@code tracing.allow_from}. The test must not block. */
    public void acceptPods(Predicate<InetAddress> isPod) {
        pods = Optional.of(isPod);
    }

    /** Whether telemetry without a token is accepted from an address. */
    public boolean acceptsFrom(InetAddress address) {
        return address.isLoopbackAddress() || gate.isListed(address);
    }

    /** Whether telemetry is being refused or held up for lack of time or memory. */
    public boolean isShedding() {
        return gate.queue().isBehind();
    }

    /** Masks secrets in a text that does not pass through ingest, by the present rules. The result is for one thread. */
    public UnaryOperator<String> masker() {
        return config().redaction().masker();
    }

    /** Whether this node accepts telemetry. */
    public boolean isEnabled() {
        return config().enabled();
    }

    /** Cleans and stores logs of this host, taking turns with other senders. Blocks until they are stored, and returns the CPU nanoseconds that took. */
    public long storeHostLogs(HostLogBatch logs, Predicate<LogEntry> dropped, UnaryOperator<List<LogEntry>> finish)
            throws IOException, InterruptedException {
        Optional<String> problem = isEnabled() ? stores.problem() : Optional.of("tracing.enabled is false");
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }

        try {
            return gate.queue()
                    .admitAndSubmit("host logs", logs.size() * 200L, () -> {
                        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
                        long before = threads.getCurrentThreadCpuTime();
                        registeredPipeline.join().hostLogs(logs, dropped, finish, hostLogs::publish);
                        return threads.getCurrentThreadCpuTime() - before;
                    })
                    .get();
        } catch (ExecutionException e) {
            throw new IOException(CallFailure.of(e).getMessage(), e);
        }
    }

    /** For modules that are registered after this one. */
    public void enrichWith(OriginEnricher enricher) {
        registeredPipeline.join().enrichWith(enricher);
    }

    /** See {@link StoreHolder#hideLogs}. */
    public void hideLogs(Function<String, List<LogSelection>> byNode) {
        stores.hideLogs(byNode);
    }

    public WarmUps warmUps() {
        return warmUps;
    }

    public SkewedLogs skewedLogs() {
        return skewedLogs;
    }

    /** For modules that are registered after this one. */
    public HttpReceiver httpReceiver() {
        return new HttpReceiver(
                gate, registeredPipeline.join(), context.config().api().allowedOrigins());
    }

    /** Whether this node has ever received telemetry. Does not block. */
    public boolean isUsed() {
        return stores.isUsed();
    }

    /** Keeps traces beyond normal retention on all nodes, within the rate limit of the reason. Does not block. */
    public void keep(Collection<TraceId> traces, String reason) {
        directory.refresh();
        sampler.select(traces, reason);
    }

    /** The holders of those of the traces that the directory knows. Blocks for up to a second. */
    public Map<TraceId, Set<String>> holders(List<TraceId> traces) {
        return directory.holders(traces);
    }

    @Override
    public void register(Registry registry) {
        IngestPipeline pipeline = new IngestPipeline(
                gate.config(),
                stores,
                gate.counters(),
                context.plugins().load(SpanProcessor.class),
                context.clock(),
                spans::publish,
                sentLogs::publish,
                metrics.join(),
                digest);
        registeredPipeline.complete(pipeline);
        httpReceiver().register(registry.http());
        new GrpcReceiver(gate, pipeline, context.scheduler().apiLoop()).register(registry.rpcs());
        new PinService(peers, stores, context.scheduler().readers()).register(registry.rpcs());
        directory.register(registry.rpcs());
        copies.register(registry.rpcs());
        new TransferService(copies, mirror, gate, context.scheduler().readers()).register(registry.rpcs());
        registry.rpcs()
                .async(
                        TraceIngestGrpc.getIngestStatusMethod(),
                        Permission.READ,
                        (request, caller) -> context.scheduler().readers().submit(this::status));
        registry.addProblems(this::problems);
        context.disk().watchTelemetry(() -> loss().orElse(""));
        if (config().standardPorts()) {
            addPort(registry, Registry.Protocol.GRPC, 4317);
            addPort(registry, Registry.Protocol.HTTP, 4318);
            addPort(registry, Registry.Protocol.HTTP, 9411);
        }
        Gauge.builder("gossamer.tracing.disk.bytes", diskBytes::get)
                .description("Size of the trace store")
                .register(meters);
        Gauge.builder("gossamer.tracing.queue.bytes", gate.queue()::heldBytes)
                .description("Memory held by admitted telemetry requests")
                .register(meters);
        FunctionCounter.builder("gossamer.tracing.notices.dropped", router, TraceRouter::dropped)
                .description("Keep and directory notices lost to full queues")
                .register(meters);
    }

    /** SDKs send to localhost by default, so a node that is bound to one other address listens on loopback too. */
    private void addPort(Registry registry, Registry.Protocol protocol, int port) {
        Optional<String> bind = context.config().network().bind();
        registry.addPort(new Registry.ExtraPort(protocol, bind, port, Permission.INGEST, "tracing.standard_ports"));
        if (bind.map(host -> new InetSocketAddress(host, port).getAddress())
                .filter(address -> !address.isLoopbackAddress() && !address.isAnyLocalAddress())
                .isPresent()) {
            registry.addPort(new Registry.ExtraPort(
                    protocol, Optional.of("127.0.0.1"), port, Permission.INGEST, "tracing.standard_ports"));
        }
    }

    @Override
    public void start() {
        context.scheduler().every(SECOND, "trace notices", directory::deliver);
        storeUsed.thenRun(this::startUpkeep);
        if (stores.isUsed()) {
            storeUsed.complete(null);
        }
    }

    private void startUpkeep() {
        directory.refresh();
        repeat(SECOND, "Trace log sync", TraceStore::sync);
        repeat(SECOND, "Trace sampling", sampler::run);
        repeat(SECOND, "Copying kept traces", store -> {
            kept.adoptOrphans(store);
            keptCopy.run();
        });
        repeat(SECOND, "Span summaries", store -> store.summaries().update());

        repeat(SECOND, "Span forwarding", forwarder::run);
        repeat(SECOND, "Trace damage report", this::reportDamage);
        repeat(Duration.ofSeconds(3), "Trace retention", store -> {
            store.maintain(limits());
            diskBytes.set(store.usage().diskBytes());
        });
    }

    /** Repeats a task from the time at which the store is first used. */
    public void addUpkeep(Duration period, String name, StoreTask task) {
        storeUsed.thenRun(() -> repeat(period, name, task));
    }

    private void reportDamage(TraceStore store) throws StorageException {
        damage = store.damage();
        if (store.wasSalvaged() && store != announced) {
            announced = store;
            damage.ifPresent(text -> context.events().add("storage.damaged", "traces", text));
        }
    }

    private void repeat(Duration period, String name, StoreTask task) {
        AtomicBoolean failing = new AtomicBoolean();
        context.scheduler().every(upkeepThreads, period, name, () -> {
            try {
                task.run(stores.get());
                failing.set(false);
            } catch (StorageException e) {
                if (!upkeepThreads.isShutdown() && stores.problem().isEmpty() && !failing.getAndSet(true)) {
                    LOG.warn("{} failed and will be retried: {}", name, e.getMessage());
                }
            }
        });
    }

    private IngestStatusReply status() {
        IngestStatusReply.Builder status = IngestStatusReply.newBuilder()
                .setMayHandOver(mirror.mayHandOver())
                .setNode(context.config().node().name())
                .setDiskBudgetBytes(diskBudgetBytes)
                .addAllProblems(problems());
        gate.counters().addTo(status);
        stores.query(StorageReport::of).ifPresent(status::mergeFrom);
        status.setRetentionSeconds((double) limits().retention().toSeconds())
                .setKeptRetentionSeconds((double) limits().keptRetention().toSeconds());
        stores.query(TraceStore::usage).ifPresent(usage -> {
            status.setDiskBytes(usage.diskBytes())
                    .setSpans(usage.spans())
                    .setLogs(usage.logs())
                    .setKeptSpans(usage.keptSpans());
            if (usage.oldestMillis() > 0) {
                status.getOldestReceivedBuilder().setSeconds(usage.oldestMillis() / 1000);
            }
        });
        config().forward()
                .ifPresent(target -> status.setForwardBacklog(
                        stores.query(store -> Forwarder.backlog(store, target)).orElse(0L)));
        return status.build();
    }

    /** A node on which tracing is turned off refuses telemetry on purpose. */
    private Optional<String> loss() {
        return config().enabled() ? stores.problem().or(gate.counters()::lastingLoss) : Optional.empty();
    }

    private List<String> problems() {
        return Stream.of(
                        stores.problem().or(() -> loss().map(loss -> "Telemetry is dropped: " + loss)),
                        damage,
                        keptCopy.obstacle()
                                .map(reason -> "Kept traces have no second copy: " + reason
                                        + "; check `gossamer traces status` on the other nodes"),
                        forwarder.problem())
                .flatMap(Optional::stream)
                .toList();
    }

    private TracingConfig config() {
        return context.config().section(TracingConfig.SECTION);
    }

    /** The disk budget sizes the store's buffers, so it changes only with a restart. */
    public StoreLimits limits() {
        StoreLimits wanted = config().limits();
        return new StoreLimits(
                wanted.retention(), wanted.keptRetention(), diskBudgetBytes, wanted.freeBytesMin(), wanted.seriesMax());
    }

    @Override
    public void close() {
        warmUps.close();
        ingestThread.shutdownNow();
        upkeepThreads.shutdownNow();
        forwarder.close();
        stores.close();
    }
}
