package io.gossamer.alerting.state;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.mute.Inhibition;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlView;
import io.gossamer.control.StateTime;
import io.gossamer.detect.CheckWords;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.model.RaftView;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Command;
import io.gossamer.proto.RuleRecord;
import io.gossamer.proto.StateMoment;
import io.gossamer.proto.StateStamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks at the mesh with all detectors: on every voter, so that what a new leader remembers (since when a node is silent) is not new;
 * with consequences on the leader alone. Who does not lead looks less often while all is well ({@link #CALM_NANOS}).
 *
 * <p>The result is commands to propose. What was proposed and not yet applied is not proposed again for {@link
 * #UNANSWERED_NANOS}; after that it is, which does no harm: every change names the revision that it builds on. One thread.
 */
public final class Evaluator {
    static final long UNANSWERED_NANOS = Duration.ofSeconds(3).toNanos();

    /**
     * State time moves at least so often: a voter that started since, and leads at once, is late by no more. Each time every voter's disk
     * is written and every node woken.
     */
    static final long TICK_NANOS = Duration.ofSeconds(30).toNanos();

    /**
     * Who does not lead, and found nothing, looks again after that, or when the membership changes: a new leader may take a trouble
     * for so much younger than it is.
     */
    static final long CALM_NANOS = Duration.ofSeconds(5).toNanos();

    private final AlertRules rules;
    private final AlertBook book;
    private final List<String> receivers;
    private final Inhibition inhibition = new Inhibition();
    private final Map<String, Detector> detectors = new TreeMap<>();
    private final List<Detector> inOrder;
    private final StateTime stateTime;
    private boolean proposed;
    private long proposedNanos;
    private long proposedAtIndex;
    private boolean calm;
    private long lookedNanos;
    private long lookedAtVersion;

    /** {@code stateTime} is shared with whoever stamps operators' commands on this node; told here, on this thread. */
    public Evaluator(AlertRules rules, List<Receiver> receivers, Duration repeatAfter, StateTime stateTime) {
        this(rules, receivers, repeatAfter, Routing.NONE, stateTime);
    }

    /** The same with routed receivers. */
    public Evaluator(
            AlertRules rules, List<Receiver> receivers, Duration repeatAfter, Routing routing, StateTime stateTime) {
        this(rules, rules.detectors(), receivers, repeatAfter, routing, stateTime);
    }

    /** The same with other detectors for the built-in rules, as a replay needs. */
    public Evaluator(
            AlertRules rules,
            List<Detector> builtIn,
            List<Receiver> receivers,
            Duration repeatAfter,
            Routing routing,
            StateTime stateTime) {
        this.rules = rules;
        this.book = new AlertBook(rules, new Outbox(receivers, repeatAfter, routing));
        book.useLimits(ControlLimits.SHIPPED.extended());
        this.receivers = Stream.concat(receivers.stream().map(Receiver::name), routing.receivers().stream())
                .toList();
        this.stateTime = stateTime;
        this.inOrder = builtIn.stream().map(PacedDetector::ifOfLinks).toList();
    }

    /**
     * To be called once a second, and sooner when the membership changed. Nothing is returned unless {@code leader}, and without a
     * vote nothing is looked at.
     */
    public List<Command> onTick(MeshPicture picture, boolean leader) {
        ControlView view = picture.control();
        long now = picture.nowNanos();
        stateTime.observe(view, now);
        if (!mayLead(picture.raft().role())) {
            return List.of();
        }
        if (!leader && calm && isAsBefore(picture)) {
            return List.of();
        }
        List<Detection> detections = new ArrayList<>();
        List<Detector> all = new ArrayList<>(inOrder);
        all.addAll(rules.refreshContributed());
        detectors.clear();
        for (Detector detector : all) {
            detectors.put(detector.rule(), detector);
            detections.addAll(detector.detect(picture));
        }
        detections.addAll(rules.detectQueries(picture));
        if (picture.isLarge()) {
            dropExplained(view, detections);
        }
        detections.replaceAll(detection -> CheckWords.with(picture, rules.annotate(detection)));
        inhibition.look(picture, stateTime.now(now), detections);
        calm = detections.isEmpty();
        lookedNanos = now;
        lookedAtVersion = picture.membership().version();
        if (!leader || waitsForAnswer(view, now)) {
            proposed &= leader;
            return List.of();
        }
        boolean folds = Floods.apply(picture) && rules.rule(Rules.MANY_ALERTS).enabled();
        List<Command> commands = commands(
                picture,
                folds
                        ? Floods.fold(picture, rules, detections, inhibition::inhibitedBy, stateTime.now(now))
                        : detections);
        if (!commands.isEmpty()) {
            proposed = true;
            proposedNanos = now;
            proposedAtIndex = view.index();
        }
        return commands;
    }

    /** Thousands of slow or lossy links with a shared cause would open no alert, so they are not annotated and tracked each second. */
    private static void dropExplained(ControlView view, List<Detection> detections) {
        List<String> shared = List.of(Rules.SHARED_LOSS, Rules.SHARED_RTT, Rules.LATENCY_CHANGE);
        List<Detection> causes = detections.stream()
                .filter(found -> shared.contains(found.finding().kind()))
                .toList();
        Set<String> open =
                view.open().values().stream().map(AlertRecord::getKey).collect(Collectors.toSet());
        for (Detection cause : causes) {
            String rule = cause.finding().kind().equals(Rules.SHARED_LOSS) ? Rules.LINK_LOSS : Rules.LINK_RTT;
            detections.removeIf(found -> found.finding().kind().equals(rule)
                    && cause.pairs().contains(found.finding().key())
                    && !open.contains(found.finding().key()));
        }
    }

    /** How often a problem got no alert because too many were open. Any thread. */
    public long alertsNotOpened() {
        return book.notOpened();
    }

    /** Who has no vote is sent no summaries, and leads nothing before it has followed for a while. */
    private static boolean mayLead(RaftView.Role role) {
        return role != RaftView.Role.OBSERVER && role != RaftView.Role.WAITING;
    }

    private boolean isAsBefore(MeshPicture picture) {
        return picture.membership().version() == lookedAtVersion && picture.nowNanos() - lookedNanos < CALM_NANOS;
    }

    private boolean waitsForAnswer(ControlView view, long now) {
        return proposed && view.index() == proposedAtIndex && now - proposedNanos < UNANSWERED_NANOS;
    }

    private List<Command> commands(MeshPicture picture, List<Detection> detections) {
        ControlView view = picture.control();
        StateStamp stamp = stateTime.stamp(picture.nowNanos(), picture.wallUnixMillis());
        StateMoment now = StateMoment.newBuilder()
                .setStateNanos(stateTime.now(picture.nowNanos()))
                .setWallUnixMillis(picture.wallUnixMillis())
                .build();
        List<Command> commands = new ArrayList<>();
        List<RuleRecord> records = rules.records();
        if (!List.copyOf(view.rules().values()).equals(records)
                || !view.receivers().equals(receivers)) {
            commands.add(Commands.rules(stamp, records, receivers));
        }

        book.useCauses(rules.explain(detections));
        List<AlertChange> changes = book.step(
                view,
                detections,
                (rule, key) -> judge(picture, detections, rule, key),
                (rule, key) -> relationOf(picture, rule, key),
                now);
        commands.addAll(Commands.alertsInParts(stamp, changes));
        boolean late = now.getStateNanos() - view.stateNanos() >= TICK_NANOS;
        if (commands.isEmpty() && late) {
            commands.add(Commands.tick(stamp));
        }
        return commands;
    }

    private Optional<Relation> relationOf(MeshPicture picture, String rule, String key) {
        String whole = inhibition.inhibitedBy(rule, key);
        return whole.isEmpty() ? rules.relationOf(picture, rule, key) : Optional.of(new Relation.PartOf(whole));
    }

    /** A rule that is switched off here is over; one that only another version knows is left alone. */
    private Verdict judge(MeshPicture picture, List<Detection> detections, String rule, String key) {
        if (rule.equals(Rules.MANY_ALERTS)) {
            return Floods.judge(picture, key, detections, single -> judge(picture, detections, key, single));
        }
        if (QueryAlerts.owns(key)) {
            return rules.queries().map(source -> source.judge(picture, key)).orElse(Verdict.blind());
        }
        Detector detector = detectors.get(rule);
        if (detector != null) {
            return detector.judge(picture, key);
        }
        boolean wasContributed = picture.control()
                .open(rule, key)
                .filter(alert -> alert.containsLabels(DetectorRegistry.SOURCE_LABEL))
                .isPresent();
        if (wasContributed && !picture.isYoung()) {
            return Verdict.over("the rule was removed");
        }
        return rules.byName().containsKey(rule) ? Verdict.over("the rule was switched off") : Verdict.blind();
    }
}
