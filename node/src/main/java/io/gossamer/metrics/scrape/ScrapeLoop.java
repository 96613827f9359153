package io.gossamer.metrics.scrape;

import com.google.protobuf.ByteString;
import io.gossamer.config.SharedFilesConfig;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.core.outbound.HttpCall;
import io.gossamer.core.outbound.HttpSender;
import io.gossamer.core.outbound.NetworkException;
import io.gossamer.core.outbound.Proxy;
import io.gossamer.core.outbound.Request;
import io.gossamer.core.outbound.Response;
import io.gossamer.metrics.series.Appender;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import io.gossamer.storage.database.StorageException;
import io.gossamer.text.CredentialMasker;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scrapes one target. Its times lie on a grid that depends only on the target, so they compress well and go on unchanged on another node.
 * Confined to the scraper's thread, except for {@link #status}.
 */
final class ScrapeLoop {
    private static final Logger LOG = LoggerFactory.getLogger(ScrapeLoop.class);

    /** A scrape that starts within this time of its place on the grid is dated there. */
    private static final long ALIGNED_MILLIS = 100;

    /** Of all responses that are being received or wait to be stored. */
    static final int RESPONSE_BYTES_MAX = 48 << 20;

    /**
     * What all loops of a node share. {@code responses} counts bytes, and {@code remembered} the series of the last scrapes.
     *
     * @param cutOffNotice how long this node takes to notice that it is cut off
     */
    record Environment(
            NodeContext context,
            ScheduledExecutorService thread,
            HttpSender http,
            LocalSeries series,
            ScrapeBudget responses,
            ScrapeBudget remembered,
            BooleanSupplier cutOff,
            Supplier<Duration> cutOffNotice) {}

    private final Environment environment;
    private final Clock clock;
    private final ScrapeRecorder recorder;
    private ScrapeTarget target;
    private ScrapeBudget.Share remembered;
    private boolean stopped;
    private boolean movable;
    private boolean reachedWhileCutOff;
    private long storedNanos;
    private LongConsumer afterFirstScrape = millis -> {};
    private long lastMillis = Long.MIN_VALUE;
    private volatile TargetStatus status;

    ScrapeLoop(Environment environment, ScrapeTarget target) {
        this.environment = environment;
        this.target = target;
        clock = environment.context().clock();
        storedNanos = clock.monotonicNanos();
        recorder = new ScrapeRecorder(target);
        remembered = environment.remembered().share();
        status = status("unknown", "", 0, 0);
    }

    TargetStatus status() {
        return status;
    }

    private TargetStatus status(String health, String error, long millis, double seconds) {
        return new TargetStatus(
                target.job().name(),
                CredentialMasker.mask(target.url().origin() + target.url().path()),
                target.labels(),
                health,
                CredentialMasker.mask(error),
                millis,
                seconds);
    }

    /** The action gets the scrape's time. */
    void afterFirstScrape(LongConsumer action) {
        afterFirstScrape = action;
    }

    void endInherited(Set<Labels> inherited, long millis) {
        try {
            Appender appender = environment.series().appender();
            recorder.endInherited(inherited, millis, appender);
            appender.commit();
        } catch (StorageException unwritable) {
            LOG.debug("The vanished series of {} end with the lookback", status.url(), unwritable);
        }
    }

    /** {@code replaceable} says whether another node scrapes the target while this one is cut off. */
    void retarget(ScrapeTarget changed, boolean replaceable) {
        movable = replaceable;
        target = changed;
        recorder.retarget(changed);
    }

    /** A scrape that takes its whole timeout ends just after the next is due, which then starts late and is not skipped. */
    void scheduleNext() {
        long interval = target.interval().toMillis();
        long now = clock.wallMillis();
        long previous = now - Math.floorMod(now - (Labels.fingerprint(target.key()) >>> 2), interval);
        long due = previous > lastMillis && now - previous < interval / 2 ? previous : previous + interval;
        environment
                .context()
                .scheduler()
                .after(environment.thread(), Duration.ofMillis(Math.max(0, due - now)), "Scrape", () -> scrape(due));
    }

    private void scrape(long due) {
        if (stopped) {
            return;
        }
        long now = clock.wallMillis();
        long millis = Math.abs(now - due) <= ALIGNED_MILLIS ? due : now;
        long startNanos = clock.monotonicNanos();
        lastMillis = millis;
        boolean cutOff = movable && environment.cutOff().getAsBoolean();
        reachedWhileCutOff &= cutOff;
        ScrapeBudget.Share memory = environment.responses().share();
        fetch(memory).whenComplete((response, failure) -> {
            double seconds = TimeUnit.NANOSECONDS.toMicros(clock.monotonicNanos() - startNanos) / 1e6;
            environment.context().scheduler().after(environment.thread(), Duration.ZERO, "Scrape", () -> {
                try {
                    if (!stopped) {
                        scheduleNext();
                        if (memory.wasRefused()) {
                            // The target is not at fault, so it must not be recorded as down.
                            status = status(
                                    status.health(),
                                    "skipped, because other responses fill the memory",
                                    millis,
                                    seconds);
                        } else if (response != null || !movable || reachedWhileCutOff) {
                            reachedWhileCutOff = cutOff;
                            storedNanos = startNanos;
                            store(response, failure, millis, seconds);
                        } else {
                            storeUnlessCutOff(failure, cutOff, startNanos, millis, seconds);
                        }
                    }
                } finally {
                    memory.close();
                }
            });
        });
    }

    /** A node that is cut off reaches nothing, and its failures would later mix with the samples of the node that took over. */
    private void storeUnlessCutOff(
            @Nullable Throwable failure, boolean wasCutOff, long startNanos, long millis, double seconds) {
        Duration wait = environment.cutOffNotice().get().minusNanos(clock.monotonicNanos() - startNanos);
        environment.context().scheduler().after(environment.thread(), wait, "Scrape", () -> {
            if (stopped || storedNanos - startNanos > 0) {
                return;
            }
            if (wasCutOff || environment.cutOff().getAsBoolean()) {
                status = status(status.health(), "not reached, but this node may be cut off", millis, seconds);
            } else {
                storedNanos = startNanos;
                store(null, failure, millis, seconds);
            }
        });
    }

    private CompletableFuture<Response> fetch(ScrapeBudget.Share memory) {
        SharedFilesConfig files = environment.context().config().section(SharedFilesConfig.SECTION);
        Map<String, String> headers = new HashMap<>(Map.of(
                "Accept",
                "text/plain;version=1.0.0;escaping=allow-utf-8,text/plain;version=0.0.4;q=0.9,*/*;q=0.1",
                "Accept-Encoding",
                target.isLocal() ? "identity" : "gzip",
                "X-Prometheus-Scrape-Timeout-Seconds",
                Formats.plain(target.timeout().toMillis() / 1000.0)));
        Set<HttpCall.Option> options = EnumSet.of(HttpCall.Option.KEEP_BODY, HttpCall.Option.LARGE_BODY);
        if (target.job().followRedirects()) {
            options.add(HttpCall.Option.FOLLOW_REDIRECTS);
        }
        try {
            target.job().access().authorization(files).ifPresent(value -> headers.put("Authorization", value));
            ClientTls tls = target.job().access().tls(files);
            String name = target.job().access().serverName();
            Request request = new Request("GET", target.url(), headers, ByteString.EMPTY);
            IntPredicate reserve = bytes -> memory.take(bytes, RESPONSE_BYTES_MAX);
            Optional<Proxy> proxy = target.job().access().proxy().select(target.url());
            return environment
                    .http()
                    .send(
                            target.timeout(),
                            proxy,
                            tls,
                            connector -> new HttpCall(connector, options, reserve)
                                    .send(
                                            request,
                                            name.isEmpty() ? request.url().host() : name));
        } catch (IOException | IllegalArgumentException unusable) {
            return CompletableFuture.failedFuture(new NetworkException(String.valueOf(unusable.getMessage())));
        }
    }

    private void store(@Nullable Response response, @Nullable Throwable failure, long millis, double seconds) {
        Appender appender = environment.series().appender();
        String health = "up";
        String error = "";
        try {
            try {
                if (response == null) {
                    throw new IOException(NetworkException.describe(Objects.requireNonNull(failure)));
                }
                try (Reader body = body(response)) {
                    recorder.record(
                            body,
                            response.header("Content-Type").orElse("").contains("openmetrics"),
                            millis,
                            seconds,
                            appender);
                }
            } catch (IOException failed) {
                health = "down";
                error = String.valueOf(failed.getMessage());
                recorder.recordFailure(millis, seconds, appender);
            }
            List<String> dropped = appender.commit();
            error = error.isEmpty() ? String.join(". ", dropped) : error;
        } catch (StorageException unwritable) {
            error = "the samples cannot be stored: " + unwritable.getMessage();
        }
        // Series that the store refuses or a rule drops are remembered too, so they need their own limit.
        remembered.close();
        remembered = environment.remembered().share();
        long seriesMax = environment.series().config().limits().seriesMax();
        if (!remembered.take(recorder.remembered(), seriesMax + ScrapeRecorder.SAMPLES_MAX)) {
            recorder.forget();
        }
        if (health.equals("down") && !status.health().equals("down")) {
            LOG.warn("Scrape of {} for job {} failed: {}", status.url(), Escape.line(status.job()), Escape.line(error));
        }
        status = status(health, error, millis, seconds);
        afterFirstScrape.accept(millis);
        afterFirstScrape = later -> {};
    }

    private static Reader body(Response response) throws IOException {
        if (response.status() != 200) {
            throw new IOException("the server answered with HTTP status " + response.status());
        }
        InflatedBody.checkSize(response.body().size());
        InputStream in = response.header("Content-Encoding").orElse("").equalsIgnoreCase("gzip")
                ? InflatedBody.of(response.body().newInput())
                : response.body().newInput();
        return new InputStreamReader(in, StandardCharsets.UTF_8);
    }

    /** Unless another loop or node goes on with the series, they end now. */
    void stop(boolean continuesElsewhere) {
        stopped = true;
        remembered.close();
        if (!continuesElsewhere && !status.health().equals("unknown")) {
            try {
                Appender appender = environment.series().appender();
                recorder.end(Math.max(clock.wallMillis(), lastMillis + 1), appender);
                appender.commit();
            } catch (StorageException unwritable) {
                LOG.warn(
                        "Failed to mark the series of {} as stale; they end in five minutes: {}",
                        status.url(),
                        unwritable.getMessage());
            }
        }
    }
}
