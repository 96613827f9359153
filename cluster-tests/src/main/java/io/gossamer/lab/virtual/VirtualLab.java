package io.gossamer.lab.virtual;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkMatrix;
import io.gossamer.alerting.analysis.AnalysisConfig;
import io.gossamer.alerting.analysis.Diagnosis;
import io.gossamer.alerting.analysis.NodeAnalyzer;
import io.gossamer.alerting.analysis.series.SeriesSettings;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.alerting.state.Evaluator;
import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.StateTime;
import io.gossamer.detect.latency.LatencyLimits;
import io.gossamer.detect.locate.Localiser;
import io.gossamer.detect.locate.StatisticalLocaliser;
import io.gossamer.lab.fabric.Component;
import io.gossamer.lab.fabric.Fabric;
import io.gossamer.lab.fabric.Layout;
import io.gossamer.lab.fabric.Quantities;
import io.gossamer.lab.fabric.Recipe;
import io.gossamer.lab.script.Order;
import io.gossamer.lab.script.Scenario;
import io.gossamer.lab.script.Step;
import io.gossamer.lab.verdict.Injected;
import io.gossamer.lab.verdict.Judge;
import io.gossamer.lab.verdict.Told;
import io.gossamer.lab.verdict.Verdict;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.RaftView;
import io.gossamer.model.Tally;
import io.gossamer.model.Zone;
import io.gossamer.network.links.Intake;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Command;
import io.gossamer.proto.DiagnoseReply;
import io.gossamer.proto.LevelChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs one scenario of loss or delay. Membership and Raft are not simulated: every node is alive and n1 leads. */
public final class VirtualLab {
    private static final long SECOND = VirtualHost.SECOND;
    private static final Pattern STATED_LOSS = Pattern.compile("([0-9.]+) ?% packet loss");
    private static final List<String> VERBS = List.of("loss", "delay", "duplicate", "reorder", "flap", "heal");

    private final Scenario scenario;
    private final VirtualNetwork network;
    private final List<VirtualHost> hosts = new ArrayList<>();
    private final Tally tally = new Tally("virtual");
    private final Intake intake = Intake.of(new LinkMatrix(tally), tally);
    private final ControlState control = new ControlState(ControlLimits.SHIPPED, tally);
    private final Evaluator evaluator;
    private final MembershipView membership;
    private final RaftView raft = new RaftView(
            RaftView.Role.LEADER,
            1,
            Optional.of(VirtualHost.id(0)),
            List.of(),
            Optional.empty(),
            1,
            "",
            0,
            0,
            0,
            Optional.empty(),
            true,
            "");
    private final List<Injected> truth = new ArrayList<>();
    private final Map<String, Told> told = new LinkedHashMap<>();
    private final List<LevelChange> changes = new ArrayList<>();
    private final long leadInNanos;
    private final boolean survey;
    private final VirtualTime time = new VirtualTime();
    private final List<Double> statedLossShares = new ArrayList<>();
    private double injectedLoss;
    private long nowNanos;

    /** Takes the daemons' settings from the scenario, overridden by {@code settings}. */
    public VirtualLab(Scenario scenario, long seed, Map<String, String> settings) throws ConfigException {
        this.scenario = scenario;
        Map<String, String> all = new TreeMap<>(scenario.shape().settings());
        all.putAll(settings);
        GossamerConfig config = ConfigLoader.load(Optional.empty(), Map.of(), all);
        AnalysisConfig analysis = config.section(AnalysisConfig.SECTION);
        survey = analysis.routeSurvey();
        DetectorRegistry registry = new DetectorRegistry();
        registry.use(Localiser.named(analysis.localiser()));
        evaluator = new Evaluator(
                AlertRules.of(config.alerting(), Duration.ZERO).with(registry),
                List.of(),
                Duration.ofHours(4),
                new StateTime());
        Layout layout = scenario.shape().layout();
        network = new VirtualNetwork(layout, new Fabric(layout, seed));
        // Consecutive seeds give Random similar first values.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        VirtualHost.Mesh mesh = new VirtualHost.Mesh(time, network, random, intake, tally);
        leadInNanos = Math.max(15 * SECOND, scenario.ageNanos()) + random.nextInt(10) * SECOND;
        SeriesSettings series = new SeriesSettings(
                analysis.adoptAfter(), SeriesSettings.DEFAULT.factor(), SeriesSettings.DEFAULT.floorSeconds());
        List<Member> members = new ArrayList<>();
        for (int host = 0; host < layout.hosts(); host++) {
            hosts.add(new VirtualHost(
                    host,
                    mesh,
                    config.probe(),
                    new NodeAnalyzer(() -> series, analysis.anomalyScores(), changes::add)));
            NodeProfile profile = new NodeProfile(
                    layout.name(host),
                    new Zone(Layout.zoneName(layout.zoneOf(host))),
                    layout.addressOf(host),
                    new NodePorts(1, 2, 3, 4, 5),
                    Map.of(),
                    "virtual",
                    0,
                    Optional.empty());
            members.add(new Member(VirtualHost.id(host), profile, MemberState.ALIVE, 1, 0, List.of(), 3));
        }
        membership = new MembershipView(1, VirtualHost.id(0), VirtualHost.id(0), members, Optional.empty(), false, 0);
    }

    /** Whether the scenario needs nothing but probes and alert rules. */
    public static boolean supports(Scenario scenario) {
        return scenario.shape().hosts() <= 12
                && scenario.course().stream()
                        .flatMap(step -> step.order().stream())
                        .allMatch(order -> VERBS.contains(order.verb())
                                && !(order.verb().equals("heal")
                                        && !order.target().isEmpty())
                                && !order.amounts().contains("ef"));
    }

    public Verdict run() {
        scenario.shape().base().forEach(line -> apply("base " + line, Order.parse(line, network.layout()), true));
        advance(leadInNanos, () -> false);
        for (Step step : scenario.course()) {
            switch (step.kind()) {
                case ORDER -> carryOut(step.order().orElseThrow());
                case WAIT_RAISED ->
                    advance(
                            step.nanos(),
                            () -> verdict().findings().stream()
                                    .allMatch(finding -> finding.told().isPresent()));
                case WAIT_RESOLVED ->
                    advance(step.nanos(), () -> control.view().open().isEmpty());
                default -> advance(step.nanos(), () -> false);
            }
        }
        // An alert that comes late is still a wrong alert.
        advance(60 * SECOND, () -> false);
        return verdict();
    }

    /** Every change that any node found. */
    public List<LevelChange> changes() {
        return changes;
    }

    /** The loss that each alert stated when it fired, divided by the injected loss. */
    public List<Double> statedLossShares() {
        return statedLossShares;
    }

    /** The extra probes of all nodes. */
    public long extraProbes() {
        return tally.value("boost_probes", "sent");
    }

    public List<AlertRecord> resolvedAlerts() {
        return control.view().resolved();
    }

    /** What {@code gossamer diagnose --at} says about a time after the start of the course. */
    public DiagnoseReply diagnose(Duration after, List<String> scope) {
        Diagnosis diagnosis = new Diagnosis(
                VirtualHost::name,
                node -> membership.member(node).orElseThrow().profile().zone().path(),
                scope);
        for (int host = 0; host < hosts.size(); host++) {
            diagnosis.add(
                    VirtualHost.id(host),
                    hosts.get(host)
                            .analyzer
                            .findings(
                                    VirtualTime.START_MILLIS
                                            + after.plusNanos(leadInNanos).toMillis(),
                                    false,
                                    name -> true));
        }
        return diagnosis
                .conclude(new StatisticalLocaliser(), LatencyLimits.LINKS, LatencyLimits.TARGETS)
                .build();
    }

    private Verdict verdict() {
        return new Judge(truth, List.copyOf(told.values()), scenario.expected(), scenario.allowed()).verdict();
    }

    private void carryOut(Order order) {
        if (order.verb().equals("heal")) {
            network.fabric().healAll();
            truth.replaceAll(fault ->
                    new Injected(fault.onNanos(), OptionalLong.of(nowNanos), fault.component(), fault.kind(), ""));
        } else {
            apply(order.key(), order, false);
            if (order.verb().equals("loss")) {
                injectedLoss = Quantities.share(order.amounts().get(0));
            }
            truth.add(new Injected(nowNanos, OptionalLong.empty(), order.target(), order.verb(), ""));
        }
    }

    private void apply(String key, Order order, boolean lasting) {
        network.fabric()
                .apply(
                        key,
                        Component.parse(order.target(), network.layout()),
                        Recipe.parse(order.verb(), order.amounts()),
                        lasting,
                        nowNanos);
    }

    private void advance(long nanos, Supplier<Boolean> done) {
        for (long end = nowNanos + nanos; nowNanos < end && !done.get(); ) {
            if (survey) {
                hosts.forEach(VirtualHost::trace);
            }
            nowNanos += SECOND;
            time.runUntil(nowNanos);
            // Windows arrive just after each tenth second. In between, only a pending alert needs an evaluation every
            // second.
            boolean pending = control.view().open().values().stream()
                    .anyMatch(alert -> alert.getPhase() == AlertPhase.PHASE_PENDING);
            if (pending || nowNanos % (5 * SECOND) == SECOND) {
                evaluate(time.wallMillis());
            }
        }
    }

    private void evaluate(long wallMillis) {
        MeshPicture picture = new MeshPicture(
                nowNanos,
                wallMillis,
                0,
                membership,
                raft,
                intake.matrix().evidence(nowNanos),
                new TreeMap<>(),
                control.view(),
                false,
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                intake.analysis().evidence(nowNanos));
        for (Command command : evaluator.onTick(picture, true)) {
            control.apply(control.view().index() + 1, command.toByteArray());
        }
        control.view().open().values().stream()
                .filter(alert -> alert.getPhase() == AlertPhase.PHASE_FIRING
                        && alert.getInhibitedBy().isEmpty())
                .forEach(alert -> record(alert, "firing"));
        control.view().resolved().forEach(alert -> record(alert, "resolved"));
    }

    private void record(AlertRecord alert, String status) {
        if (status.equals("firing") && injectedLoss > 0 && !told.containsKey(alert.getId() + status)) {
            Matcher stated = STATED_LOSS.matcher(alert.getSummary());
            if (stated.find()) {
                statedLossShares.add(Double.parseDouble(stated.group(1)) / 100 / injectedLoss);
            }
        }
        told.computeIfAbsent(
                alert.getId() + status,
                key -> new Told(
                        key,
                        status,
                        alert.getId(),
                        alert.getRule(),
                        alert.getSubject(),
                        alert.getLabelsMap(),
                        false,
                        "n1",
                        nowNanos));
    }
}
