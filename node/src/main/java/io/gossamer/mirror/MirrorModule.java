package io.gossamer.mirror;

import io.gossamer.control.ControlView;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.CopyBatch;
import io.gossamer.proto.CopyCheck;
import io.gossamer.proto.CopyCheckReply;
import io.gossamer.proto.CopyReceipt;
import io.gossamer.proto.MirrorGrpc;
import io.gossamer.storage.database.StorageException;
import io.gossamer.text.Escape;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the sender and the holder of copies. Other modules add their feeds while they are constructed, and must be closed after this one. */
public final class MirrorModule implements NodeModule {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorModule.class);
    private static final Duration SEND_PERIOD = Duration.ofMillis(500);
    private static final Duration UPKEEP_PERIOD = Duration.ofSeconds(2);
    private static final Duration ADOPTION_RETRY = Duration.ofSeconds(30);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(1);

    private static final String SENDER_THREAD = "gossamer-mirror";

    private final NodeContext context;
    private final MembershipModule membership;
    private final Supplier<Duration> lastMinutesRetention;
    private final Map<String, Feed> feeds = new ConcurrentSkipListMap<>();
    private final Presence presence;
    private final CopyHolder holder;
    private final CopySender sender;
    private final CopyReads reads;
    private final ScheduledExecutorService sending =
            Executors.newSingleThreadScheduledExecutor(Niceness.threads(SENDER_THREAD));
    private final ScheduledExecutorService upkeep =
            Executors.newSingleThreadScheduledExecutor(Niceness.threads("gossamer-mirror-upkeep"));
    private final WorkerPool receiving;
    private final WorkerPool adoption;
    private volatile List<String> adoptionProblems = List.of();

    // Confined to the upkeep thread.
    private CompletableFuture<?> adopting = CompletableFuture.completedFuture(true);
    private long adoptionNanos;

    public MirrorModule(
            NodeContext context,
            MembershipModule membership,
            Supplier<ControlView> control,
            Supplier<Duration> lastMinutesRetention) {
        this.context = context;
        this.membership = membership;
        this.lastMinutesRetention = lastMinutesRetention;
        Transport transport = new PeerCalls();
        presence = new Presence(membership::view, () -> control.get().departures(), context.clock());
        holder = new CopyHolder(
                context.dataDirectory().resolve("copies"), feeds, presence, transport, this::config, context.clock());
        sender = new CopySender(
                context.dataDirectory().resolve("partner"),
                feeds,
                presence,
                transport,
                this::config,
                holder::adopted,
                context.clock());
        reads = new CopyReads(context, membership, presence, holder);
        receiving = new WorkerPool(Niceness.threads("gossamer-mirror-store"), 1, context.apiTally());
        adoption = new WorkerPool(Niceness.threads("gossamer-mirror-adopt"), 1, context.apiTally());
    }

    private final class PeerCalls implements Transport {
        @Override
        public CopyReceipt store(NodeId node, CopyBatch batch) {
            return call(node, Fanout.call(MirrorGrpc.getStoreCopyMethod(), batch));
        }

        @Override
        public <Q, A> A deliver(NodeId node, Parcel<Q, A> parcel) {
            return call(node, Fanout.compressed(parcel.method(), parcel.request()));
        }

        @Override
        public boolean isObsolete(NodeId origin) {
            return call(
                            origin,
                            Fanout.call(
                                    MirrorGrpc.getCheckCopyMethod(),
                                    CopyCheck.newBuilder()
                                            .setHolder(context.self().toString())
                                            .build()))
                    .getObsolete();
        }

        private <A> A call(NodeId node, Fanout.Call<A> call) {
            try {
                return membership
                        .fanout()
                        .withTimeout(CALL_TIMEOUT)
                        .one(membership.directory().ref(node), call)
                        .get();
            } catch (ExecutionException failure) {
                throw CallFailure.of(failure);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                throw CallFailure.of(stopping);
            }
        }
    }

    public MirrorConfig config() {
        return context.config().section(MirrorConfig.SECTION);
    }

    public void add(Feed feed) {
        feeds.put(feed.name(), feed);
    }

    /** Whether this node's data may go to another one without the user's word, and there is one that runs. */
    public boolean mayHandOver() {
        return config().enabled()
                && membership.view().members().stream()
                                .filter(member -> member.state() == MemberState.ALIVE)
                                .count()
                        > 1;
    }

    public Presence presence() {
        return presence;
    }

    public CopyHolder holder() {
        return holder;
    }

    public CopyReads reads() {
        return reads;
    }

    public Recipients recipients() {
        return sender.recipients();
    }

    /** The caller runs the result on a thread of its own, because a recipient's ingest may be slow and must not delay the other feeds. */
    public MergedCopy merging(MergedFeed feed) {
        return sender.merging(feed);
    }

    /** Says that another node has been given all spans and logs. */
    public void markHandedOver() {
        sender.markHandedOver();
    }

    /** Whether the thread of this name reads the feeds and sends their pages. */
    public static boolean isSender(String thread) {
        return thread.matches(SENDER_THREAD + "-\\d+");
    }

    @Override
    public void register(Registry registry) {
        RpcRegistry rpcs = registry.rpcs();
        rpcs.async(
                MirrorGrpc.getStoreCopyMethod(),
                Permission.PEER,
                (batch, caller) -> receiving.submit(() -> holder.receive(batch)));
        rpcs.unary(
                MirrorGrpc.getCheckCopyMethod(),
                Permission.PEER,
                (check, caller) -> CopyCheckReply.newBuilder()
                        .setObsolete(sender.isObsolete(NodeId.parse(check.getHolder())))
                        .build());
        reads.register(rpcs);
        CopyStatus status = new CopyStatus(feeds.keySet(), sender, holder, this::config);
        registry.addStatusFields(reply -> reply.setCopies(status.line()));
        registry.addProblems(status::problems);
        registry.addProblems(() -> adoptionProblems);
        registry.limits()
                .watch(
                        "mirror.disk_max or of free space",
                        "parts of other nodes' copies deleted early",
                        "raise it, or free some space",
                        holder.budget()::deletions);
        MeterRegistry meters = registry.metrics().meters();
        FunctionCounter.builder("gossamer.mirror.sent.bytes", sender, CopySender::sentBytes)
                .description("Size of the pages sent to the partner")
                .register(meters);
        Gauge.builder("gossamer.mirror.disk.bytes", holder.budget()::bytes)
                .description("Size of the copies held for other nodes")
                .register(meters);
        feeds.keySet()
                .forEach(feed -> Gauge.builder(
                                "gossamer.mirror.lag.seconds",
                                () -> sender.lag(feed)
                                                .orElse(sender.sessionAge())
                                                .toMillis()
                                        / 1e3)
                        .description("Time for which the partner's copy has not been up to date")
                        .tag("feed", feed)
                        .register(meters));
    }

    @Override
    public void start() {
        context.scheduler().every(sending, SEND_PERIOD, "Copying to the partner", () -> sender.run(false));
        context.scheduler().every(upkeep, UPKEEP_PERIOD, "Upkeep of copies", this::maintain);
    }

    private void maintain() {
        presence.update();
        try {
            holder.maintain(lastMinutesRetention.get());
        } catch (StorageException e) {
            LOG.warn("Upkeep of copies failed and will be retried: {}", e.getMessage());
        }
        long now = context.clock().monotonicNanos();
        if (holder.awaitingAdoption().isEmpty()) {
            adoptionProblems = List.of();
        } else if (adopting.isDone()
                && (adoptionProblems.isEmpty() || now - adoptionNanos > ADOPTION_RETRY.toNanos())) {
            adoptionNanos = now;
            adopting = CompletableFuture.runAsync(this::adopt, adoption);
        }
    }

    private void adopt() {
        List<String> problems = new ArrayList<>();
        for (Copy copy : holder.awaitingAdoption()) {
            try {
                holder.adopt(copy);
            } catch (StorageException | RuntimeException e) {
                problems.add("The data of " + Escape.line(copy.origin().getName())
                        + " cannot be adopted, so it has no second copy: " + e.getMessage()
                        + "; check this node's disk");
            }
        }
        adoptionProblems = problems;
    }

    /** Sends the last pages first. */
    @Override
    public void close() {
        upkeep.shutdownNow();
        if (sender.partner().isPresent()) {
            context.scheduler().after(sending, Duration.ZERO, "Copying to the partner", () -> sender.run(true));
        }
        sending.shutdown();
        try {
            sending.awaitTermination(CLOSE_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        sending.shutdownNow();
        adoption.close(Duration.ZERO);
        receiving.close();
        reads.close();
        holder.close();
    }
}
