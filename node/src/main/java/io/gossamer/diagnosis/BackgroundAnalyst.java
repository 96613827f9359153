package io.gossamer.diagnosis;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.diagnosis.rank.Ranked;
import io.gossamer.proto.AlertRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.time.Clock;
import io.gossamer.tracing.alerts.ServiceAlertConfig;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Analyses the open service alerts once per interval, one analysis at a time. Thread-safe. */
final class BackgroundAnalyst implements CauseDetector.Analyst {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundAnalyst.class);

    /** After this many analyses of the same alerts, the pause between them triples. */
    private static final int EAGER_RUNS = 12;

    private static final long FRESH_NANOS_MIN = Duration.ofSeconds(30).toNanos();

    private final RootCauseAnalysis analysis;
    private final Clock clock;
    private final Supplier<ServiceAlertConfig> config;
    private final Executor worker;
    private final Consumer<List<TraceId>> keep;

    private Findings findings = Findings.NONE;
    private boolean running;
    private long startedNanos;
    private int runs;

    /** @param keep protects example traces from early retention */
    BackgroundAnalyst(
            RootCauseAnalysis analysis,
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
    public synchronized void watch(List<AlertRecord> symptoms) {
        if (running) {
            return;
        }
        if (symptoms.isEmpty()) {
            findings = Findings.NONE;
            runs = 0;
            analysis.forget();
            return;
        }
        Set<String> ids = symptoms.stream().map(AlertRecord::getId).collect(Collectors.toSet());
        boolean calm = runs > EAGER_RUNS && findings.examined().containsAll(ids);
        long pause = config.get().interval().toNanos() * (calm ? 3 : 1);
        if (runs == 0 || clock.monotonicNanos() - startedNanos >= pause) {
            runs = findings.examined().containsAll(ids) ? runs + 1 : 1;
            startedNanos = clock.monotonicNanos();
            worker.execute(() -> analyse(ids));
            running = true;
        }
    }

    private void analyse(Set<String> alerts) {
        List<Ranked> suspects = List.of();
        try {
            suspects = analysis.current();
            LOG.debug("Root-cause analysis found {}", suspects);
            keep.accept(suspects.stream()
                    .filter(Ranked::isConfident)
                    .flatMap(cause -> cause.suspect().getExampleTracesList().stream())
                    .map(TraceId::parse)
                    .toList());
        } catch (CallFailure failed) {
            LOG.warn("Root-cause analysis failed; alerts are sent separately: {}", failed.sentence());
        } catch (RuntimeException failed) {
            LOG.warn("Root-cause analysis failed; alerts are sent separately", failed);
        } finally {
            finish(alerts, suspects);
        }
    }

    private synchronized void finish(Set<String> alerts, List<Ranked> suspects) {
        findings = findings().next(alerts, suspects, clock.monotonicNanos());
        running = false;
    }

    @Override
    public synchronized Findings findings() {
        long freshNanos = Math.max(FRESH_NANOS_MIN, config.get().window().toNanos());
        return clock.monotonicNanos() - findings.atNanos() < freshNanos ? findings : Findings.NONE;
    }
}
