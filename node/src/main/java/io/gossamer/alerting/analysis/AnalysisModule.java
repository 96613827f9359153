package io.gossamer.alerting.analysis;

import com.google.protobuf.util.Timestamps;
import io.gossamer.aggregate.Witnesses;
import io.gossamer.alerting.analysis.series.SeriesSettings;
import io.gossamer.alerting.rule.AlertRule;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.ControlView;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Lapses;
import io.gossamer.detect.Rules;
import io.gossamer.detect.locate.Localiser;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.Tally;
import io.gossamer.network.links.LinksModule;
import io.gossamer.network.probe.ProbeTarget;
import io.gossamer.network.probe.path.PathTrace;
import io.gossamer.network.probe.path.TracedPath;
import io.gossamer.network.targets.TargetsModule;
import io.gossamer.proto.AnalysisGrpc;
import io.gossamer.proto.DiagnoseReply;
import io.gossamer.proto.DiagnoseRequest;
import io.gossamer.proto.FindingRecord;
import io.gossamer.proto.LevelChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Feeds closed windows to the {@link NodeAnalyzer} off the probing thread, ships its reports, and loads detector plug-ins. */
public final class AnalysisModule implements NodeModule {
    private static final Logger LOG = LoggerFactory.getLogger(AnalysisModule.class);
    private static final int QUEUED_WINDOWS_MAX = 64;
    private static final Duration PLUGIN_CALL_MAX = Duration.ofSeconds(1);

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final LinksModule links;
    private final TargetsModule targets;
    private final DetectorRegistry detectors;
    private final NodeAnalyzer analyzer;
    private final AnalysisFile file;
    private final Tally tally = new Tally("analysis");
    private final ThreadPoolExecutor thread;
    private volatile SeriesSettings settings = SeriesSettings.DEFAULT;
    private volatile List<String> pluginProblems = List.of();
    private volatile boolean delayAwaitsRecovery;
    private volatile boolean started;
    private volatile boolean tracing;
    private int secondsSinceTrace;
    private @Nullable Thread saver;
    private @Nullable AnalysisService service;

    public AnalysisModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            LinksModule links,
            TargetsModule targets,
            DetectorRegistry detectors) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.links = links;
        this.targets = targets;
        this.detectors = detectors;
        this.analyzer = new NodeAnalyzer(
                this::seriesSettings,
                context.config().section(AnalysisConfig.SECTION).anomalyScores(),
                this::publish);
        this.file = new AnalysisFile(context.dataDirectory());
        this.thread = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(QUEUED_WINDOWS_MAX),
                work -> {
                    // The probing thread creates it, and must not pass on its priority.
                    Thread created = new Thread(
                            () -> {
                                Niceness.stepBeside();
                                work.run();
                            },
                            "gossamer-analysis");
                    created.setDaemon(true);
                    created.setUncaughtExceptionHandler((failed, failure) ->
                            LOG.error("Analysis of a window failed; continuing with the next", failure));
                    return created;
                },
                (work, pool) -> tally.count("windows_dropped"));
    }

    @Override
    public void register(Registry registry) {
        prepareReload(context.config()).run();
        analyzer.restore(file.read());
        service = new AnalysisService(
                context,
                membership,
                this::control,
                targets::historyId,
                analyzer,
                membership.relays().declare(AnalysisGrpc.getLocalFindingsMethod()));
        service.register(registry.rpcs());
        registry.metrics().add(tally);
        registry.addProblems(() -> pluginProblems);
        links.meter()
                .onSamples((window, samples) -> thread.execute(() -> {
                    List<FindingRecord> findings = analyzer.addLinks(
                            window,
                            samples,
                            peer -> membership.directory().ref(peer).getName());
                    links.meter().useBaselines(analyzer.linkBaselines());
                    links.shipper().shipFindings(forVoters(findings));
                }));
        targets.windows()
                .subscribe(window -> thread.execute(() -> analyzer.addTargets(
                        window,
                        control().targets().keySet().stream()
                                .collect(Collectors.toMap(targets::historyId, name -> name)))));
        detectors.onProblem(problem -> {
            LOG.error("{}", problem);
            context.events()
                    .add("analysis.detector_failed", context.config().node().name(), problem);
        });
    }

    /** Localises loss and delay from the probes of the whole mesh. */
    public CompletableFuture<DiagnoseReply> diagnose(DiagnoseRequest request) {
        return Objects.requireNonNull(service).diagnose(request);
    }

    @Override
    public void start() {
        started = true;
        loadPlugins();
        context.scheduler().every(Duration.ofSeconds(1), "route survey", this::survey);
        context.scheduler()
                .every(
                        Duration.ofSeconds(10),
                        "target analysis",
                        () -> thread.execute(() -> links.shipper()
                                .shipFindings(
                                        analyzer.targetFindings(context.clock().wallMillis()))));
        context.scheduler()
                .every(
                        Duration.ofSeconds(5),
                        "critical delays",
                        () -> delayAwaitsRecovery = Lapses.awaitingRecovery(control())
                                .anyMatch(alert -> alert.getRule().equals(Rules.LATENCY_CHANGE)
                                        || alert.getRule().equals(Rules.TARGET_LATENCY)));
        context.scheduler().every(Duration.ofMinutes(5), "saving baselines", this::save);
    }

    /** One bad plug-in does not disable the others. */
    private void loadPlugins() {
        List<Detector> accepted = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (Detector plugin : context.plugins().load(Detector.class)) {
            try {
                Detector limited = new TimeLimitedDetector(plugin, PLUGIN_CALL_MAX);
                detectors.replace(
                        "plugin",
                        Stream.concat(accepted.stream(), Stream.of(limited)).toList());
                accepted.add(limited);
            } catch (RuntimeException | LinkageError failure) {
                problems.add(
                        "Detector plug-in " + plugin.getClass().getName() + " is disabled: " + failure.getMessage());
            }
        }
        problems.forEach(problem -> LOG.error("{}", problem));
        pluginProblems = List.copyOf(problems);
    }

    @Override
    public Runnable prepareReload(GossamerConfig config) {
        AnalysisConfig section = config.section(AnalysisConfig.SECTION);
        Localiser localiser = Localiser.named(section.localiser());
        AlertRule threshold = AlertRules.of(config.alerting(), Duration.ZERO).rule(Rules.LINK_RTT);
        return () -> {
            detectors.use(localiser);
            settings = new SeriesSettings(
                    section.adoptAfter(), threshold.parameter("factor"), threshold.parameter("floor_seconds"));
        };
    }

    /** Which links an alert stands for is known only to the voters, so a critical delay keeps every baseline from moving up to its level. */
    private SeriesSettings seriesSettings() {
        return delayAwaitsRecovery ? settings.withoutAdoption() : settings;
    }

    /** In a large mesh only the {@link Witnesses} report healthy links and flows; the others report only their excursions. */
    private List<FindingRecord> forVoters(List<FindingRecord> findings) {
        if (!membership.relays().isLargeMesh()
                || Witnesses.include(context.self(), membership.view().members().size())) {
            return findings;
        }
        return findings.stream()
                .filter(finding -> finding.getReport().hasRtt()
                        || finding.getReport().hasJitter()
                        || finding.getReport().getAdopted())
                .map(finding -> finding.toBuilder()
                        .setReport(finding.getReport().toBuilder().clearFlows())
                        .build())
                .toList();
    }

    private ControlView control() {
        return replication.control().view();
    }

    private void publish(LevelChange change) {
        Map<String, String> labels = new TreeMap<>(Map.of(
                "metric",
                change.getMetric(),
                "change",
                change.getKind(),
                "onset",
                Timestamps.toString(change.getOnset())));
        if (change.hasBeforeSeconds()) {
            labels.put("before_seconds", Double.toString(change.getBeforeSeconds()));
            labels.put("after_seconds", Double.toString(change.getAfterSeconds()));
        }
        String kind = List.of("baseline", "ramp", "anomaly").contains(change.getKind()) ? change.getKind() : "change";
        tally.count("events", kind);
        context.events()
                .add(
                        "analysis." + kind,
                        context.config().node().name() + " → " + change.getTo(),
                        change.getText(),
                        labels);
    }

    private void survey() {
        MembershipView view = membership.view();
        if (tracing
                || !context.config().section(AnalysisConfig.SECTION).routeSurvey()
                || ++secondsSinceTrace < RouteSurvey.pauseSeconds(view.members().size())) {
            return;
        }
        secondsSinceTrace = 0;
        analyzer.survey()
                .next(context.clock().monotonicNanos())
                .ifPresent(request -> view.member(request.peer()).ifPresent(peer -> trace(peer, request)));
    }

    private void trace(Member peer, RouteSurvey.Request request) {
        CompletableFuture<TracedPath> trace = links.meter()
                .trace(
                        new ProbeTarget(peer.id(), peer.profile().stamp()),
                        request.flow(),
                        new PathTrace.Settings(2, request.routers(), request.timeoutNanos(), 4));
        tracing = true;
        var unused = trace.whenCompleteAsync(
                (path, failure) -> {
                    tracing = false;
                    tally.count("routes_traced", failure == null ? "done" : "failed");
                    if (failure == null) {
                        analyzer.survey()
                                .traced(
                                        request,
                                        path.hops().stream()
                                                .filter(hop -> !hop.isTarget())
                                                .map(hop -> hop.from().size() == 1
                                                        ? hop.from().get(0)
                                                        : "")
                                                .toList(),
                                        context.clock().monotonicNanos());
                    }
                },
                context.scheduler().background());
    }

    /** Writes on a thread of its own, so that a hanging disk delays neither analysis nor shutdown. */
    private synchronized Thread save() {
        if (saver == null || !saver.isAlive()) {
            saver = new Thread(() -> file.write(analyzer.save()), "gossamer-analysis-save");
            saver.setDaemon(true);
            saver.start();
        }
        return saver;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        try {
            if (started) {
                save().join(2_000);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
