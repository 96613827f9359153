package io.gossamer.daemon.status;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.events.Topic;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.ColdArchive;
import io.gossamer.core.os.HeapTrimmer;
import io.gossamer.core.os.MappedPages;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.os.SerialHeap;
import io.gossamer.core.scheduler.Scheduler;
import io.gossamer.model.StorageHealth;
import io.gossamer.network.links.LinksModule;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches this node's disk and timing, and transfers leadership away from an unhealthy leader. */
public final class SelfHealthModule implements NodeModule {
    private static final Logger LOG = LoggerFactory.getLogger(SelfHealthModule.class);
    private static final Duration DISK_PERIOD = Duration.ofSeconds(5);
    private static final Duration PAGES_PERIOD = Duration.ofSeconds(30);
    private static final Duration EVICTION_DELAY = Duration.ofSeconds(70);
    private static final Duration EVICTION_PERIOD = Duration.ofSeconds(3);

    private final NodeContext context;
    private final ReplicationModule replication;
    private final LinksModule links;
    private final Topic<MeshPicture> evaluations;
    private final BooleanSupplier expectsQueries;
    private final SickLeader sickLeader;
    private final MappedPages pages = new MappedPages();

    /** @param expectsQueries keeps the class archive in memory, or the first query would read a thousand of its pages from the disk */
    public SelfHealthModule(
            NodeContext context,
            ReplicationModule replication,
            LinksModule links,
            Topic<MeshPicture> evaluations,
            BooleanSupplier expectsQueries) {
        this.expectsQueries = expectsQueries;
        this.context = context;
        this.replication = replication;
        this.links = links;
        this.evaluations = evaluations;
        this.sickLeader = new SickLeader(context.clock().monotonicNanos());
    }

    @Override
    public void register(Registry registry) {
        evaluations.subscribe(this::handOverIfSick);
    }

    @Override
    public void start() {
        Niceness.placeVirtualMachine();
        Scheduler scheduler = context.scheduler();
        SerialHeap.find()
                .map(heap -> new HeapTrimmer(heap, context.clock()::monotonicNanos))
                .ifPresent(trimmer -> scheduler.every(PAGES_PERIOD, "heap trim", trimmer::check));
        scheduler.every(PAGES_PERIOD, "page release", this::tendPages);
        scheduler.after(scheduler.files(), EVICTION_DELAY, "archive eviction", this::evictArchive);
        scheduler.every(scheduler.files(), DISK_PERIOD, "disk check", this::watchSelf);
    }

    /** The others hear of it with the next window; who leads knows it at once of itself, also alone and without any window. */
    private void watchSelf() {
        links.intake()
                .storage()
                .accept(
                        context.self(),
                        context.disk().refresh(),
                        context.clock().monotonicNanos());
    }

    private void evictArchive() {
        try {
            evict(ColdArchive.find());
        } catch (IOException unknown) {
            LOG.debug("Failed to find the class archive's pages: {}", unknown.getMessage());
        }
    }

    private void evict(ColdArchive archive) {
        if (!expectsQueries.getAsBoolean() && archive.evictNext()) {
            Scheduler scheduler = context.scheduler();
            scheduler.after(scheduler.files(), EVICTION_PERIOD, "archive eviction", () -> evict(archive));
        }
    }

    private void tendPages() {
        try {
            pages.tend();
        } catch (IOException unknown) {
            LOG.debug("Failed to release mapped memory: {}", unknown.getMessage());
        }
    }

    private void handOverIfSick(MeshPicture picture) {
        StorageHealth own = context.disk().latest();
        sickLeader.look(picture, own, links.isSelfImpaired()).ifPresent(sick -> {
            context.events().add("raft.hand_over", context.config().node().name(), sick.reason());
            replication.consensus().handOver(sick.reason(), sick.isFit());
        });
    }
}
