package io.gossamer.alerting;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.TargetEvidence;
import io.gossamer.alerting.config.NotificationConfig;
import io.gossamer.alerting.dispatch.DeliveryHealth;
import io.gossamer.alerting.dispatch.Dispatcher;
import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.alerting.state.Evaluator;
import io.gossamer.alerting.state.FallbackBook;
import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.alerting.threshold.Threshold;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.StateTime;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.Tally;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.NotifyDriver;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.Command;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.StateStamp;
import io.gossamer.time.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/** The real evaluator, state machine and dispatcher in simulated time, with receivers that record what they get. */
final class NotificationWorld implements Detector {
    final PaperMesh mesh = new PaperMesh("n1", "n2", "n3");
    final ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
    final Map<String, List<Message>> messages = new HashMap<>();
    final Map<String, Function<Message, CompletableFuture<Delivery>>> answers = new HashMap<>();
    final Map<String, Map<String, String>> faults = new TreeMap<>();

    final SortedMap<String, List<TargetEvidence>> targets = new TreeMap<>();

    /** One line per attempt: second, receiver and title. */
    String rule = "fault";

    String severity = "critical";

    /** Of a fault that is no longer detected. */
    Verdict verdict = Verdict.over("fixed");

    final List<String> transcript = new ArrayList<>();

    /** Which outcomes reach the log. */
    Predicate<NotificationOutcome> commits = outcome -> true;

    /** Take the place of the recording receivers, by name. */
    final Map<String, Notifier> notifiers = new HashMap<>();

    private GossamerConfig config;
    private ReceiverSet receivers;
    private DeliveryHealth health;
    private final StateTime time = new StateTime();
    private final FallbackBook fallback =
            new FallbackBook(AlertRules.shipped(Duration.ZERO), List.of(), Routing.NONE, time);
    private Evaluator evaluator;
    private Dispatcher dispatcher;
    private int second = -20;
    private long index;

    /** Receivers a, b and c; {@code settings} are alternating keys below {@code alerting} and values. Second 0 is a Monday, 08:00 UTC. */
    NotificationWorld(String... settings) throws Exception {
        load(settings);
        failOver();
        runUntil(0);
    }

    /** The dispatcher keeps its queues, as in a daemon. */
    void reload(String... settings) throws Exception {
        load(settings);
        configure();
    }

    private void load(String... settings) throws Exception {
        Map<String, String> flags = new HashMap<>(Map.of(
                "alerting.receivers", "[{name: a, type: plugin}, {name: b, type: plugin}, {name: c, type: plugin}]"));
        for (int i = 0; i < settings.length; i += 2) {
            flags.put("alerting." + settings[i], settings[i + 1]);
        }
        config = ConfigLoader.load(Optional.empty(), Map.of(), flags);
        receivers = new ReceiverSet(config, ReceiverContext.OFFLINE);
    }

    /** Replaces everything that a leader holds in memory. */
    void failOver() {
        health = new DeliveryHealth(new ManualClock(), (kind, receiver, text) -> {});
        dispatcher = new Dispatcher(new Dispatcher.Environment(
                new NotifyDriver.Sender("test", "n1"),
                outcomes -> commit(stamp -> Commands.notified(
                        stamp, outcomes.stream().filter(commits).toList())),
                health::record,
                receiver -> {},
                () -> {},
                new Random(1)));
        configure();
    }

    private void configure() {
        NotificationConfig section = config.section(NotificationConfig.SECTION);
        DetectorRegistry registry = new DetectorRegistry();
        registry.replace("test", List.of(this, new ReceiverFailingDetector(receivers, health, section.failingAfter())));
        registry.replace(
                "thresholds",
                section.thresholds().stream().map(Threshold::detector).toList());
        evaluator = new Evaluator(
                AlertRules.shipped(Duration.ZERO).with(registry), List.of(), Duration.ZERO, receivers.routing(), time);
        dispatcher.configure(
                receivers.routing(),
                receivers.channels().stream()
                        .map(channel -> new Dispatcher.Channel(
                                notifiers.getOrDefault(
                                        channel.notifier().name(),
                                        new Recorder(channel.notifier().name())),
                                channel.rateLimit()))
                        .toList());
    }

    int second() {
        return second;
    }

    Map<String, String> errors() {
        return health.errors();
    }

    void fire(String node) {
        faults.put(node, Map.of("node", node));
    }

    void commit(Function<StateStamp, Command> command) {
        MeshPicture now = picture();
        state.apply(
                ++index,
                command.apply(time.stamp(now.nowNanos(), now.wallUnixMillis())).toByteArray());
    }

    void runUntil(int end) {
        for (; second < end; second++) {
            mesh.advance(1_000_000_000L);
            MeshPicture now = picture();
            evaluator.onTick(now, true).forEach(command -> state.apply(++index, command.toByteArray()));
            for (int wakeUps = 0; wakeUps < 8; wakeUps++) {
                dispatcher.tick(new Dispatcher.Moment(
                        state.view(),
                        fallback,
                        OptionalLong.of(1),
                        new Dispatcher.Voters(Set.of(), Set.of()),
                        time.now(now.nowNanos()),
                        now.nowNanos(),
                        now.wallUnixMillis()));
            }
        }
    }

    private MeshPicture picture() {
        MeshPicture paper = mesh.picture(mesh.id("n1"), mesh.id("n1"), state.view());
        return new MeshPicture(
                paper.nowNanos(),
                Instant.parse("2030-01-07T08:00:00Z").plusSeconds(second).toEpochMilli(),
                paper.startedNanos(),
                paper.membership(),
                paper.raft(),
                paper.links(),
                paper.rows(),
                paper.control(),
                false,
                targets,
                paper.checks(),
                paper.storage());
    }

    @Override
    public String rule() {
        return rule;
    }

    @Override
    public RuleDefinition definition() {
        return new RuleDefinition(severity, Duration.ZERO, Duration.ZERO, Map.of(), "");
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        return faults.entrySet().stream()
                .map(fault -> new Detection(
                        new Finding(rule(), fault.getKey(), fault.getKey(), "is broken", fault.getValue(), List.of()),
                        true))
                .toList();
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        return verdict;
    }

    private final class Recorder implements Notifier {
        private final String name;

        Recorder(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public boolean sendsResolved() {
            return true;
        }

        @Override
        public CompletableFuture<Delivery> send(AlertNotification alert) {
            return sendGroup(Message.of(alert));
        }

        @Override
        public CompletableFuture<Delivery> sendGroup(Message message) {
            messages.computeIfAbsent(name, first -> new ArrayList<>()).add(message);
            transcript.add(second + " " + name + " " + new MessageModel(message, "").title());
            return answers.getOrDefault(name, any -> CompletableFuture.completedFuture(new Delivery.Delivered()))
                    .apply(message);
        }

        @Override
        public void close() {
            // holds nothing
        }
    }
}
