package io.gossamer.diagnosis;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.incident.Analyst;
import io.gossamer.diagnosis.incident.Findings;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Analyses the open service alerts, one analysis at a time: at once when one fires, often at first, and then seldom. Thread-safe. */
public final class BackgroundAnalyst implements Analyst {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundAnalyst.class);

    /** The number of analyses of the same firing alerts that follow each other closely, and then once per interval. */
    private static final int EAGER_RUNS = 4;

    private static final int WATCHFUL_RUNS = 16;
    private static final long FRESH_NANOS_MIN = Duration.ofSeconds(30).toNanos();

    private final LiveAnalysis analysis;
    private final Clock clock;
    private final Supplier<ServiceAlertConfig> config;
    private final Executor worker;
    private final Consumer<List<TraceId>> keep;

    private Findings findings = Findings.NONE;
    private boolean running;
    private boolean watching;
    private long startedNanos;
    private int runs;

    /** @param keep protects example traces from early retention */
    public BackgroundAnalyst(
            LiveAnalysis analysis,
            Clock clock,
            Supplier<ServiceAlertConfig> config,
            Executor worker,
            Consumer<List<TraceId>> keep) {
        this.analysis = analysis;
        this.clock = clock;
        this.config = config;
        this.worker = worker;
        this.keep = keep;
    }

    @Override
    public synchronized void watch(Request request) {
        if (running) {
            return;
        }
        if (request.isEmpty()) {
            findings = Findings.NONE;
            watching = false;
            runs = 0;
            analysis.forget();
            return;
        }
        Set<String> firing = request.urgent();
        boolean news = !findings.examined().containsAll(firing);
        long interval = config.get().interval().toNanos();
        long pause = news
                ? 0
                : !firing.isEmpty() && runs <= EAGER_RUNS
                        ? interval / 3
                        : runs <= WATCHFUL_RUNS ? interval : 3 * interval;
        if (!watching || clock.monotonicNanos() - startedNanos >= pause) {
            watching = true;
            runs = news ? 1 : runs + 1;
            startedNanos = clock.monotonicNanos();
            running = true;
            try {
                worker.execute(() -> analyse(request));
            } catch (RuntimeException refused) {
                running = false;
                throw refused;
            }
        }
    }

    private void analyse(Request request) {
        Explanation found = Explanation.NONE;
        try {
            found = analysis.explain(request.symptoms(), request.programs());
            LOG.debug("Root-cause analysis found {}", found.causes());
            keep.accept(found.causes().stream()
                    .filter(Cause::isConfident)
                    .flatMap(cause -> cause.suspect().getExampleTracesList().stream())
                    .map(TraceId::parse)
                    .toList());
        } catch (CallFailure failed) {
            LOG.warn("Root-cause analysis failed; the incident is sent without a cause: {}", failed.sentence());
        } catch (RuntimeException failed) {
            LOG.warn("Root-cause analysis failed; the incident is sent without a cause", failed);
        } finally {
            finish(request, found);
        }
    }

    private synchronized void finish(Request request, Explanation found) {
        findings = findings().next(request, found, clock.monotonicNanos());
        runs = findings.hasNewCause() ? Math.min(runs, 1) : runs;
        running = false;
    }

    @Override
    public synchronized Findings findings() {
        long freshNanos = Math.max(FRESH_NANOS_MIN, config.get().window().toNanos());
        return clock.monotonicNanos() - findings.atNanos() < freshNanos ? findings : Findings.NONE;
    }
}
