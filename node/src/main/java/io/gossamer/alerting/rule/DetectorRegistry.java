package io.gossamer.alerting.rule;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.config.RuleNames;
import io.gossamer.control.ControlLimits;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.locate.Localiser;
import io.gossamer.detect.locate.StatisticalLocaliser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Detectors that features and plug-ins add to the leader's evaluation. One per daemon; it outlives reloads. Thread-safe. */
public final class DetectorRegistry {
    /** The label that names the source on every contributed alert. */
    public static final String SOURCE_LABEL = "rule_source";

    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_.-]{0,63}");

    private volatile List<Contribution> contributions = List.of();
    private volatile Localiser localiser = new StatisticalLocaliser();
    private volatile Consumer<String> problems = problem -> {};

    private volatile UnaryOperator<Detection> annotator = UnaryOperator.identity();

    private volatile Function<List<Detection>, CausePlan> causes = detections -> CausePlan.NONE;

    private volatile List<Relations> relations = List.of();

    private volatile Optional<QueryAlerts> queries = Optional.empty();

    /** Lets a feature say how its alerts relate to others. */
    public interface Relations {
        Optional<Relation> relationOf(MeshPicture picture, String rule, String key);
    }

    /** Adds to what is asked when no built-in rule relates a trouble. It runs on the alert thread and must not block. */
    public synchronized void relateWith(Relations source) {
        relations = Stream.concat(relations.stream(), Stream.of(source)).toList();
    }

    Optional<Relation> relationOf(MeshPicture picture, String rule, String key) {
        return relations.stream()
                .flatMap(source -> source.relationOf(picture, rule, key).stream())
                .findFirst();
    }

    /** Sets where the alerts of rule groups come from. */
    public void use(QueryAlerts source) {
        queries = Optional.of(source);
    }

    /** If the source fails, its open alerts stay and the other rules go on. */
    List<Detection> detectQueries(MeshPicture picture) {
        try {
            return queries.map(source -> source.detect(picture)).orElse(List.of());
        } catch (RuntimeException failure) {
            problems.accept("Failed to read the alerts of rule groups; other rules are not affected: " + failure);
            return List.of();
        }
    }

    Optional<QueryAlerts> queries() {
        return queries;
    }

    record Contribution(String source, AlertRule rule, Detector detector) {}

    /** Sets where detector failures are reported, at most once per rule in five minutes. */
    public void onProblem(Consumer<String> listener) {
        problems = listener;
    }

    /** Adds a function that may add context to any rule's detections. It runs on the alert thread and must not block. */
    public synchronized void annotateWith(UnaryOperator<Detection> function) {
        UnaryOperator<Detection> earlier = annotator;
        annotator = detection -> function.apply(earlier.apply(detection));
    }

    /** Sets what links alerts to their causes. It runs on the alert thread after all detectors, and must not block. */
    public void explainWith(Function<List<Detection>, CausePlan> function) {
        causes = function;
    }

    /** If the function fails, alerts go out one by one. */
    CausePlan explain(List<Detection> detections) {
        try {
            return causes.apply(detections);
        } catch (RuntimeException failure) {
            problems.accept("Failed to link alerts to their causes; sending them separately: " + failure);
            return CausePlan.NONE;
        }
    }

    Detection annotate(Detection detection) {
        return annotator.apply(detection);
    }

    /** Replaces all detectors of a source, from the next evaluation on. Throws as {@link #prepare} does. */
    public void replace(String source, List<? extends Detector> detectors) {
        prepare(source, detectors).run();
    }

    /**
     * Validates a replacement and returns the action that applies it, for a two-phase reload.
     *
     * @throws IllegalArgumentException if a rule name is invalid or taken
     */
    public Runnable prepare(String source, List<? extends Detector> detectors) {
        Set<String> taken =
                new HashSet<>(AlertRules.shipped(Duration.ZERO).byName().keySet());
        others(source).forEach(other -> taken.add(other.rule().name()));
        List<Contribution> added = new ArrayList<>();
        for (Detector detector : detectors) {
            String name = detector.rule();
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException("Invalid rule name '" + name
                        + "': use up to 64 letters, digits, '_', '.' or '-', starting with a letter");
            }
            if (!taken.add(name)) {
                throw new IllegalArgumentException("Rule name '" + name + "' is already in use");
            }
            RuleDefinition definition = detector.definition();
            AlertRule rule = new AlertRule(
                    name,
                    definition.severity(),
                    definition.holdFor(),
                    definition.keepFiringFor(),
                    new TreeMap<>(definition.parameters()),
                    true,
                    definition.help());
            added.add(new Contribution(
                    source, rule, new GuardedDetector(source, name, detector, problem -> problems.accept(problem))));
        }
        taken.removeAll(RuleNames.OF_HOSTS); // they give way in the replicated table
        if (taken.size() > ControlLimits.SHIPPED.rulesMax()) {
            throw new IllegalArgumentException("Too many alert rules: %d including the built-in ones; the limit is %d"
                    .formatted(taken.size(), ControlLimits.SHIPPED.rulesMax()));
        }
        return () -> apply(source, added);
    }

    private synchronized void apply(String source, List<Contribution> added) {
        contributions = Stream.concat(others(source), added.stream()).toList();
    }

    private Stream<Contribution> others(String source) {
        return contributions.stream().filter(each -> !each.source().equals(source));
    }

    List<Contribution> contributions() {
        return contributions;
    }

    /** Selects the localiser that the built-in rules use from the next evaluation on. */
    public void use(Localiser selected) {
        localiser = selected;
    }

    Localiser localiser() {
        return localiser;
    }
}
