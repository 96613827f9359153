package io.gossamer.alerting.simulation;

import io.gossamer.alerting.ReceiverSet;
import io.gossamer.alerting.dispatch.Dispatcher;
import io.gossamer.alerting.paging.Paging;
import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.alerting.simulation.Scenario.Silence;
import io.gossamer.alerting.state.Evaluator;
import io.gossamer.alerting.state.FallbackBook;
import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.StateTime;
import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.DiagnosisConfig;
import io.gossamer.diagnosis.incident.CauseDetector;
import io.gossamer.host.alerts.ReportingHosts;
import io.gossamer.inventory.HostRule;
import io.gossamer.model.Tally;
import io.gossamer.notify.NotifyDriver;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Command;
import io.gossamer.proto.SilenceRecord;
import io.gossamer.proto.StateStamp;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceMonitor;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs a scenario through the daemon's own detectors, incidents, replicated state, outbox and dispatcher, in virtual time. */
final class SimulatedMesh implements Clock {
    static final int TICK_SECONDS = 2;
    static final int ESCALATION_SECONDS = 120;
    /** The run ends this long after the last repair, or once nothing is open. */
    static final int RECOVERY_SECONDS_MAX = 600;

    /** To save time, the leader evaluates less often once the replicated state has not changed for a while. */
    private static final int EAGER_SECONDS = 6;

    private static final int CALM_TICK_SECONDS = 6;
    private static final long SECOND = 1_000_000_000L;
    private static final List<String> BUILT_IN = List.of(Rules.NODE_UNREACHABLE, Rules.LINK_LOSS, Rules.TARGET_DOWN);
    private static final List<HostRule> OF_HOSTS = List.of(
            HostRule.HOST_DISK_FULL,
            HostRule.PROGRAM_DOWN,
            HostRule.PROGRAM_STUCK,
            HostRule.ERROR_FLOOD,
            HostRule.PROGRAM_CRASH_LOOP,
            HostRule.UNIT_FAILED);

    private record Settings(GossamerConfig config, Routing routing) {}

    private static final Map<List<String>, Settings> SETTINGS = new ConcurrentHashMap<>();

    final List<Inbox> inboxes = new ArrayList<>();
    /** One line per change of an alert, for the report of a failure. */
    final List<String> trace = new ArrayList<>();

    /** The alerts that were listed under an incident which had resolved before their present trouble began. */
    final Set<String> misfiled = new TreeSet<>();

    private final Scenario scenario;
    private final Settings settings;
    private final ServiceAlertConfig services;
    private final FaultySystem system;
    private final ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
    private final StateTime time = new StateTime();
    private final FallbackBook fallback =
            new FallbackBook(AlertRules.shipped(Duration.ZERO), List.of(), Routing.NONE, time);
    private ServiceMonitor monitor;
    private ReportingHosts hosts;
    private Evaluator evaluator;
    private Dispatcher dispatcher;
    private boolean wokenUp;
    private boolean tracing;
    private long term;
    private long index;
    private int second;
    private int changedSecond;

    SimulatedMesh(Scenario scenario) {
        this.scenario = scenario;
        settings = settings(scenario);
        services = settings.config().section(ServiceAlertConfig.SECTION);
        system = new FaultySystem(scenario, services, this);
        system.restoreBaselines();
        List.of("pager", "chat", "lead", "team").forEach(name -> inboxes.add(new Inbox(name, scenario, () -> second)));
        replaceLeader();
        system.targets().forEach(target -> commit(stamp -> Commands.addTarget(stamp, target)));
    }

    private static Settings settings(Scenario scenario) {
        String first = scenario.diversions.stream()
                .map(each ->
                        "{matchers: [%s=%s], receiver: %s}, ".formatted(each.label(), each.value(), each.receiver()))
                .collect(Collectors.joining());
        String inhibitRules = scenario.inhibitions.stream()
                .map(each -> "{source_matchers: [service=%s], target_matchers: [service=%s]}"
                        .formatted(each.source().name("shop"), each.target().name("shop")))
                .collect(Collectors.joining(", ", "[", "]"));
        return SETTINGS.computeIfAbsent(List.of(first, inhibitRules), key -> settings(first, inhibitRules));
    }

    /** The routes of the manual: critical alerts go to a pager and escalate, and all go to the chat. */
    private static Settings settings(String first, String inhibitRules) {
        try {
            GossamerConfig config = ConfigLoader.load(
                    Optional.empty(),
                    Map.of(),
                    Map.of(
                            "alerting.receivers",
                            "[{name: pager, type: plugin}, {name: chat, type: plugin}, {name: lead, type: plugin},"
                                    + " {name: team, type: plugin}, {name: nobody}]",
                            "alerting.inhibit_rules",
                            inhibitRules,
                            "alerting.route",
                            "{receiver: chat, routes: [" + first
                                    + "{matchers: [severity=critical], receiver: pager, group_by: ['...'],"
                                    + " escalate: [{after: " + ESCALATION_SECONDS
                                    + "s, receiver: lead}], continue: true},"
                                    + " {receiver: chat}]}"));
            return new Settings(config, new ReceiverSet(config, ReceiverContext.OFFLINE).routing());
        } catch (ConfigException invalid) {
            throw new IllegalStateException(invalid);
        }
    }

    static long unixMillis(int second) {
        return 1_900_000_000_000L + 1_000L * second;
    }

    @Override
    public long monotonicNanos() {
        return (1_000L + second) * SECOND;
    }

    @Override
    public long wallNanos() {
        return unixMillis(second) * 1_000_000;
    }

    /** Replaces everything that a leader holds in memory. */
    private void replaceLeader() {
        term++;
        monitor = new ServiceMonitor(() -> services, this);
        CauseDetector incidents = new CauseDetector(
                new ScriptedAnalyst(scenario, () -> second),
                monitor,
                services,
                settings.config().section(DiagnosisConfig.SECTION).causeWait(),
                () -> time.now(monotonicNanos()));
        DetectorRegistry registry = new DetectorRegistry();
        registry.onProblem(problem -> {
            throw new IllegalStateException(problem);
        });
        registry.replace("tracing", monitor.detectors(services));
        registry.replace("diagnosis", List.of(incidents));
        registry.explainWith(incidents::explain);
        hosts = new ReportingHosts(registry, settings.config(), OF_HOSTS);
        AlertRules rules = AlertRules.shipped(Duration.ofMinutes(5)).with(registry);
        evaluator = new Evaluator(
                rules,
                rules.detectors().stream()
                        .filter(detector -> BUILT_IN.contains(detector.rule()))
                        .toList(),
                List.of(),
                Duration.ZERO,
                settings.routing(),
                time);
        dispatcher = new Dispatcher(new Dispatcher.Environment(
                new NotifyDriver.Sender("test", "leader"),
                outcomes -> {
                    commit(stamp -> Commands.notified(stamp, outcomes));
                    wokenUp = true;
                },
                (receiver, delivery) -> {},
                receiver -> {},
                () -> wokenUp = true,
                new Random(scenario.seed)));
        dispatcher.configure(
                settings.routing(),
                inboxes.stream()
                        .map(inbox -> new Dispatcher.Channel(inbox, Optional.empty()))
                        .toList());
    }

    SimulatedMesh traced() {
        tracing = true;
        return this;
    }

    SimulatedMesh run() {
        int repaired = scenario.lastRepair();
        while (second < repaired + RECOVERY_SECONDS_MAX && (second < repaired || isBusy())) {
            second += TICK_SECONDS;
            act();
            if (scenario.isRestarting(second)) {
                continue;
            }
            system.step(second, monitor, hosts);
            if (second - changedSecond <= EAGER_SECONDS || second % CALM_TICK_SECONDS == 0) {
                monitor.evaluate();
                evaluator.onTick(system.picture(state.view()), true).forEach(this::apply);
                deliver();
                open().stream().filter(this::isMisfiled).forEach(alert -> misfiled.add(describe(alert)));
            }
        }
        return this;
    }

    private boolean isMisfiled(AlertRecord alert) {
        return alert.hasFiringAt()
                && !Paging.isRecovering(alert)
                && alert.getRule().matches("service_.*|target_down")
                && state.view()
                        .alert(alert.getCauseId())
                        .filter(lead -> lead.hasResolvedAt()
                                && lead.getResolvedAt().getStateNanos()
                                        < Math.max(
                                                alert.getPendingAt().getStateNanos(),
                                                alert.getEpisode().getOnsetNanos()))
                        .isPresent();
    }

    private boolean isBusy() {
        return !state.view().open().isEmpty() || inboxes.stream().anyMatch(Inbox::hasOpenAlerts);
    }

    Collection<AlertRecord> open() {
        return state.view().open().values();
    }

    int second() {
        return second;
    }

    Inbox inbox(String name) {
        return inboxes.stream()
                .filter(inbox -> inbox.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private boolean isNow(int at) {
        return at < second && at >= second - TICK_SECONDS;
    }

    private void act() {
        for (Silence silence : scenario.silences) {
            if (isNow(silence.period().start())) {
                commit(stamp -> Commands.addSilence(
                        stamp,
                        SilenceRecord.newBuilder()
                                .setId("s" + index)
                                .putMatchers(silence.label(), silence.value())
                                .setForNanos((silence.period().end() - second) * SECOND)
                                .build()));
            }
        }
        if (scenario.acknowledgements.stream().anyMatch(this::isNow)) {
            inboxes.stream()
                    .flatMap(inbox -> inbox.openIds().stream())
                    .distinct()
                    .forEach(id -> commit(stamp -> Commands.acknowledge(stamp, id, "me", "")));
        }
        if (scenario.restarts.stream().anyMatch(at -> isNow(at + Scenario.RESTART_SECONDS - 1))) {
            system.restart();
            replaceLeader();
        } else if (scenario.failovers.stream().anyMatch(this::isNow)) {
            replaceLeader();
        }
    }

    private void deliver() {
        do {
            wokenUp = false;
            dispatcher.tick(new Dispatcher.Moment(
                    state.view(),
                    fallback,
                    OptionalLong.of(term),
                    new Dispatcher.Voters(Set.of(), Set.of()),
                    time.now(monotonicNanos()),
                    monotonicNanos(),
                    wallMillis()));
        } while (wokenUp);
    }

    private void commit(Function<StateStamp, Command> command) {
        time.observe(state.view(), monotonicNanos());
        apply(command.apply(time.stamp(monotonicNanos(), wallMillis())));
    }

    private void apply(Command command) {
        state.apply(++index, command.toByteArray());
        changedSecond = command.hasTick() ? changedSecond : second;
        if (tracing) {
            command.getAlerts().getChangesList().forEach(change -> trace.add(describe(change.getAfter())));
        }
    }

    private String describe(AlertRecord alert) {
        return "%4d   %.4s %s %s %s %s%s cause=%.4s %s%s %.10s %s %s %.2f%s"
                .formatted(
                        second,
                        alert.getId(),
                        alert.getRule(),
                        alert.getSubject(),
                        alert.getSeverity(),
                        alert.getPhase(),
                        alert.hasClearSince() ? " clear" : alert.hasUnjudgedSince() ? " blind" : "",
                        alert.getCauseId(),
                        alert.getSilencedBy(),
                        alert.getInhibitedBy(),
                        alert.getEpisode().getIncident().getKey(),
                        alert.getEpisode().getIncident().getCause().getName(),
                        alert.getEpisode().getIncident().getCause().getKind(),
                        alert.getEpisode().getShare(),
                        alert.getEpisode().hasHealthyNanos() ? " healthy" : "");
    }
}
