package io.gossamer.metrics.export;

import io.gossamer.config.SharedFilesConfig;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.outbound.HttpSender;
import io.gossamer.metrics.client.AuthenticatedClient;
import io.gossamer.metrics.scrape.ScrapeConfig;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.mirror.Feed;
import io.gossamer.proto.UnsentSamples;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.LogFollowers;
import io.micrometer.core.instrument.FunctionCounter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Runs a writer for each destination, so that one that is down holds up no other. It keeps no thread while there is none. */
public final class RemoteWriters implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration TRIM_PERIOD = Duration.ofMinutes(1);

    /** For the replies to requests under way, which the next start would otherwise repeat. */
    private static final Duration STOP_WAIT = Duration.ofSeconds(2);

    /** Unsent samples may use this part of the store's disk budget. */
    private static final int BACKLOG_DIVISOR = 4;

    private final NodeContext context;
    private final LocalSeries series;
    private final Map<String, RemoteWriter> writers = new ConcurrentHashMap<>();
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final RemoteWriter.Counts counts = new RemoteWriter.Counts(new AtomicLong(), new AtomicLong());
    private final AtomicLong gaps = new AtomicLong();
    private final AtomicLong unadopted = new AtomicLong();
    private final ExecutorService threads = Executors.newCachedThreadPool(Niceness.threads("gossamer-remote-writer"));
    private @Nullable HttpSender http;

    public RemoteWriters(NodeContext context, LocalSeries series) {
        this.context = context;
        this.series = series;
    }

    /** Lets the partner send what this node could not, once it is gone. */
    public Feed feed() {
        return new UnsentFeed(this::unsent, context::config, adoptedDirectory(), this::backlogBytesMax, unadopted);
    }

    private UnsentSamples unsent() {
        UnsentSamples.Builder unsent = UnsentSamples.newBuilder();
        writers.forEach(
                (name, writer) -> writer.unsentSinceMillis().ifPresent(millis -> unsent.putSinceMillis(name, millis)));
        return unsent.build();
    }

    private Path adoptedDirectory() {
        return context.dataDirectory().resolve("unsent");
    }

    private long backlogBytesMax() {
        return series.config().limits().diskBytes() / BACKLOG_DIVISOR;
    }

    public void register(Registry registry) {
        registry.addProblems(
                () -> writers.values().stream().flatMap(RemoteWriter::problems).toList());
        registry.limits()
                .watch(
                        "the unsent samples that this node can adopt",
                        "backlogs of lost nodes will not reach their store whole",
                        "the log names them; give all nodes the same metrics.remote_write, or raise metrics.disk_max",
                        unadopted::get);
        registry.limits()
                .watch(
                        "a quarter of metrics.disk_max for unsent samples",
                        "parts of the backlog deleted",
                        "repair the store of metrics.remote_write",
                        gaps::get);
        FunctionCounter.builder("gossamer.remote.write.samples", counts.sent(), AtomicLong::get)
                .description("Samples that a store of remote write accepted")
                .register(registry.metrics().meters());
        FunctionCounter.builder("gossamer.remote.write.rejected.samples", counts.rejected(), AtomicLong::get)
                .description("Samples in requests that a store of remote write rejected")
                .register(registry.metrics().meters());
    }

    /** Call it once there is a store. */
    public void start() {
        context.scheduler().every(PERIOD, "remote write", this::dispatch);
        context.scheduler()
                .every(
                        TRIM_PERIOD,
                        "remote write backlog",
                        () -> context.scheduler().readers().submit(this::trim));
    }

    private Map<String, RemoteWriteConfig.Destination> destinations() {
        return context.config().section(RemoteWriteConfig.SECTION).destinations();
    }

    private synchronized void dispatch() {
        writers.keySet().retainAll(destinations().keySet());
        for (String name : destinations().keySet()) {
            if (!threads.isShutdown() && running.add(name)) {
                RemoteWriter writer = writers.computeIfAbsent(
                        name,
                        absent -> new RemoteWriter(
                                name, client(), new AdoptedBacklog(adoptedDirectory(), name), counts, context.clock()));
                threads.execute(() -> run(name, writer));
            }
        }
    }

    private AuthenticatedClient client() {
        if (http == null) {
            http = new HttpSender("gossamer-remote-writer-http");
        }
        return new AuthenticatedClient(http, () -> context.config().section(SharedFilesConfig.SECTION));
    }

    private void run(String name, RemoteWriter writer) {
        try {
            LogFollowers log = new LogFollowers(series.open());
            boolean more = true;
            while (more && !threads.isShutdown()) {
                RemoteWriteConfig.Destination destination = destinations().get(name);
                more = destination != null
                        && writer.sendNext(
                                log,
                                destination,
                                context.config().section(ScrapeConfig.SECTION).externalLabels());
            }
        } catch (StorageException unopened) {
            // The store reports its own problems.
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            running.remove(name);
        }
    }

    private long trim() {
        AdoptedBacklog.retain(adoptedDirectory(), destinations().keySet());
        boolean lost = series.ifUsed(
                        store -> new LogFollowers(store).trim(destinations().keySet(), backlogBytesMax()))
                .orElse(false);
        return gaps.addAndGet(lost ? 1 : 0);
    }

    @Override
    public synchronized void close() {
        threads.shutdown();
        try {
            threads.awaitTermination(STOP_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
        threads.shutdownNow();
        if (http != null) {
            http.close();
        }
    }
}
