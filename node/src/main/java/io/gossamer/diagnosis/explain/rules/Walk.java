package io.gossamer.diagnosis.explain.rules;

import io.gossamer.topology.Entity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Follows the rules' findings from a symptom, and orders the faults that it reaches. */
public final class Walk {
    /** The number of calls that are followed from a symptom. */
    private static final int DEPTH_MAX = 8;

    /** Per entity. This leaves room for the replicas of the best fault and for a runner-up. */
    private static final int FAULTS_MAX = 32;

    private final Scene scene;
    private final List<Rule> rules;

    /** Empty while an entity is being explained, which ends a cycle of calls. */
    private final Map<Entity, List<Fault>> explained = new HashMap<>();

    private Walk(Scene scene, List<Rule> rules) {
        this.scene = scene;
        this.rules = rules;
    }

    /** The faults that could explain the scene's symptom, the best first. */
    public static List<Fault> faults(Scene scene, List<Rule> rules) {
        Walk walk = new Walk(scene, rules);
        List<Fault> reached = best(scene.topology.starts(scene.complaint.entity()).stream()
                .flatMap(entity -> walk.explain(entity, 0).stream()));
        // A review that doubts the best fault must not promote its victims.
        List<Fault> reviewed = new ArrayList<>();
        for (Fault fault : reached) {
            Fault each = walk.review(fault);
            boolean victim = !reviewed.isEmpty()
                    && reached.get(0).convinces()
                    && !reviewed.get(0).convinces()
                    && reached.get(0).path().contains(fault.culprit());
            reviewed.add(
                    victim && each.convinces()
                            ? each.doubted("it may be the victim of a fault that is still in doubt")
                            : each);
        }
        return best(Stream.concat(
                TracedRequests.standing(reviewed.stream().min(Criterion.BEST_FIRST), scene), reviewed.stream()));
    }

    private List<Fault> explain(Entity entity, int depth) {
        List<Fault> known = depth > DEPTH_MAX ? List.of() : explained.putIfAbsent(entity, List.of());
        if (known != null) {
            return known;
        }
        List<Fault> found = new ArrayList<>();
        for (Rule rule : rules) {
            if (rule instanceof EntityRule each
                    && (rule instanceof Outage
                            || scene.outage(entity)
                                    .filter(outage -> scene.isNew(outage.proof()))
                                    .isEmpty())) {
                for (Finding finding : each.find(entity, scene).toList()) {
                    if (finding instanceof Lead lead) {
                        follow(lead, depth)
                                .forEach(fault -> found.add(fault.assuming(lead.assumptions())
                                        .behind(new Fault.Step(rule, entity, lead.callee(), lead.pointer()))));
                    } else if (finding instanceof Fault fault) {
                        found.add(fault.behind(
                                new Fault.Step(rule, entity, fault.culprit(), Optional.of(fault.proof()))));
                    }
                }
            }
        }
        List<Fault> best = best(found.stream());
        explained.put(entity, best);
        return best;
    }

    private Stream<Fault> follow(Lead lead, int depth) {
        List<Fault> deeper = explain(lead.callee(), depth + 1);
        if (lead.otherwise().isEmpty()) {
            return deeper.stream().filter(lead.accepts());
        }
        Fault shown = lead.otherwise().get();
        return Stream.of(deeper.stream()
                .filter(lead.accepts())
                .findFirst()
                .map(fault -> Criterion.BEST_FIRST.compare(fault, shown) > 0 ? fault.with(shown.support()) : fault)
                .orElse(shown));
    }

    /** The best that any review makes of a fault, with the doubts that remain about that. */
    private Fault review(Fault found) {
        Fault blamed = rules.stream()
                .flatMap(rule -> rule instanceof Review review
                        ? review.review(found, scene).map(after -> after.followedBy(step(rule, found, after))).stream()
                        : Stream.empty())
                .min(Criterion.BEST_FIRST)
                .orElse(found);
        Fault fault = blamed;
        for (Rule rule : rules) {
            if (rule instanceof Doubt doubt) {
                Fault before = fault;
                fault = doubt.doubt(blamed, scene)
                        .map(reason -> (doubt.refutes() ? before.refuted() : before)
                                .doubted(reason)
                                .followedBy(step(rule, blamed, blamed)))
                        .orElse(before);
            }
        }
        return fault;
    }

    private static Fault.Step step(Rule rule, Fault before, Fault after) {
        return new Fault.Step(
                rule,
                before.culprit(),
                after.culprit(),
                Optional.of(after.proof()).filter(proof -> !proof.equals(before.proof())));
    }

    /** Keeps the best way to each fault. */
    private static List<Fault> best(Stream<Fault> faults) {
        Set<List<?>> seen = new HashSet<>();
        return faults.sorted(Criterion.BEST_FIRST)
                .filter(fault -> seen.add(List.of(
                        fault.culprit(), fault.mechanism(), fault.proof().kind())))
                .limit(FAULTS_MAX)
                .toList();
    }
}
