package io.gossamer.lab.weeks;

import io.gossamer.config.GossamerConfig;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.services.Processes;
import io.gossamer.services.RequestCounter;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.SymptomLimits;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.time.Clock;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Sends one service's spans to a node's counter in batches of five seconds, and the node's reports to a {@link Pager}. Its process cannot
 * be seen. To save time, a service of which nothing is urgent reports once a minute, and rules run only while there is something to judge.
 */
final class ServiceReplay implements Clock {
    private static final long START_SECONDS = Duration.ofDays(20_000).toSeconds();
    private static final int BATCH_SECONDS = 5;
    private static final Status FAILED =
            Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR).build();

    final Pager pager;
    final PlainRules plain;

    private final int seconds;
    private final ServiceAlertConfig config;
    private final RequestCounter counter;
    private final List<SpanRecord> batch = new ArrayList<>();
    private final Span.Builder span = Span.newBuilder().setTraceId(new TraceId(1, 1).bytes());
    private Origin origin = origin(0);
    private int version;
    private int second;

    ServiceReplay(GossamerConfig settings, int seconds, double typicalMillis) {
        this.seconds = seconds;
        ServiceAlertConfig section = settings.section(ServiceAlertConfig.SECTION);
        config = section;
        counter = new RequestCounter(() -> section, this, Processes.UNKNOWN);
        pager = new Pager(settings, this);
        plain = new PlainRules(seconds, SymptomLimits.slowMillis(Noise.P95_FACTOR * typicalMillis));
    }

    @Override
    public long monotonicNanos() {
        return wallNanos();
    }

    @Override
    public long wallNanos() {
        return (START_SECONDS + second) * 1_000_000_000;
    }

    /** @param exact whether node and leader work every second, as in a daemon */
    ServiceReplay run(Load.Source source, SplittableRandom random, boolean exact) {
        Load load = new Load();
        boolean eager = exact;
        while (second < seconds) {
            load.reset();
            source.fill(second, load, random);
            serve(load, random);
            second++;
            if (second % BATCH_SECONDS == 0 && !batch.isEmpty()) {
                counter.add(batch);
                batch.clear();
            }
            if (second % BATCH_SECONDS == 0 || eager) {
                step(eager);
                eager = exact || pager.isAboutToPage();
            }
        }
        return this;
    }

    /** Without reminders. */
    List<Pager.Sent> pages() {
        return pager.sent.stream().filter(each -> !each.reminder()).toList();
    }

    private void step(boolean eager) {
        counter.useAlerts(pager.view());
        RequestCounter.Report report = counter.step(true);
        boolean open = pager.hasOpenAlerts();
        if (open && !eager && second % 20 != 0 && pager.isSettled()) {
            return;
        }
        if (report.urgent() || second % (open || eager ? 10 : 60) == 0) {
            pager.monitor.receive(
                    Pager.NODE,
                    ServiceHealthReport.newBuilder()
                            .setStepMillis((int) config.step().toMillis())
                            .addAllRequests(report.requests())
                            .build());
            pager.monitor.evaluate();
        }
        if (open || eager || !pager.monitor.symptoms().isEmpty()) {
            pager.tick(second);
        }
    }

    private void serve(Load load, SplittableRandom random) {
        if (load.version != version) {
            version = load.version;
            origin = origin(version);
        }
        for (int i = 0; i < load.requests; i++) {
            boolean failed = random.nextDouble() < load.failedShare;
            double millis = Noise.duration(load.medianMillis, random)
                    + (random.nextDouble() < load.delayedShare ? load.delayMillis : 0);
            plain.add(second, failed, millis);
            export("GET /", SpanKind.SPAN_KIND_SERVER, failed, millis);
        }
        for (int i = 0; i < load.failedTimers; i++) {
            export("timer", SpanKind.SPAN_KIND_INTERNAL, true, load.medianMillis);
        }
    }

    private void export(String name, SpanKind kind, boolean failed, double millis) {
        batch.add(new SpanRecord(
                origin,
                span.setName(name)
                        .setKind(kind)
                        .setStatus(failed ? FAILED : Status.getDefaultInstance())
                        .setStartTimeUnixNano(wallNanos() - (long) (1e6 * millis))
                        .setEndTimeUnixNano(wallNanos())
                        .build()));
    }

    private static Origin origin(int version) {
        return new Origin(
                Resource.newBuilder()
                        .addAttributes(Attributes.of("service.name", "shop"))
                        .addAttributes(Attributes.of("service.version", "1." + version))
                        .build(),
                "",
                InstrumentationScope.getDefaultInstance(),
                "");
    }
}
