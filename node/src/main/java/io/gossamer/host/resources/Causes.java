package io.gossamer.host.resources;

import io.gossamer.host.programs.ProgramProblem;
import io.gossamer.inventory.HostRule;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.HostConditionOrBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Links conditions on one host that are one fault, so that only the first of them pages. Pure. */
final class Causes {
    /** A program that fails this soon after a file system did is taken to have failed with it. A later failure is news. */
    private static final long EFFECT_NANOS = Duration.ofMinutes(10).toNanos();
    /** File systems are checked less often than programs. */
    private static final long SLACK_NANOS = Duration.ofSeconds(6).toNanos();

    private Causes() {}

    /**
     * All conditions, causes before their effects.
     *
     * @param owners the users who have files on a condition's file system
     */
    static List<HostCondition> link(
            List<HostCondition> resources,
            ToLongFunction<HostCondition> onsetNanos,
            Function<HostCondition, Set<Integer>> owners,
            List<ProgramProblem> programs) {
        List<HostCondition.Builder> all =
                resources.stream().map(HostCondition::toBuilder).collect(Collectors.toCollection(ArrayList::new));
        for (HostCondition.Builder effect : all) {
            if (is(effect, HostRule.HOST_OOM_KILL) || is(effect, HostRule.HOST_IO)) {
                resources.stream()
                        .filter(cause -> is(cause, HostRule.HOST_MEMORY))
                        .findFirst()
                        .ifPresent(cause -> link(effect, cause));
            }
        }
        for (ProgramProblem problem : programs) {
            HostCondition.Builder effect = problem.condition().toBuilder();
            for (int i = 0; i < resources.size() && effect.getCauseRule().isEmpty(); i++) {
                HostCondition cause = resources.get(i);
                long delay = problem.onsetNanos() - onsetNanos.applyAsLong(cause);
                if (delay >= -SLACK_NANOS
                        && delay <= EFFECT_NANOS
                        && explains(cause, owners.apply(cause), problem)
                        && names(cause, problem)) {
                    all.get(i).setSummary(all.get(i).getSummary() + "; " + effect.getSummary());
                    link(effect, cause);
                    if (!problem.outOfMemory()) {
                        effect.setSummary(effect.getSummary() + " after " + cause.getId()
                                + (is(cause, HostRule.HOST_READ_ONLY) ? " turned read-only" : " filled"));
                    }
                }
            }
            all.add(effect);
        }
        return all.stream().map(HostCondition.Builder::build).toList();
    }

    private static boolean explains(HostCondition cause, Set<Integer> owners, ProgramProblem problem) {
        if (is(cause, HostRule.HOST_MEMORY)) {
            return problem.outOfMemory();
        }
        return (is(cause, HostRule.HOST_DISK_FULL) || is(cause, HostRule.HOST_READ_ONLY))
                && !problem.killed()
                && owners.contains(problem.uid());
    }

    /**
     * Whether the cause's notification named the program, without which nobody would hear of it. Labels stay as they were first raised, so
     * they tell what the first summary named.
     */
    private static boolean names(HostCondition cause, ProgramProblem problem) {
        return HostRule.programsOf(cause).contains(problem.condition().getLabelsOrDefault("program", ""));
    }

    private static boolean is(HostConditionOrBuilder condition, HostRule rule) {
        return condition.getRule().equals(rule.label());
    }

    private static void link(HostCondition.Builder effect, HostCondition cause) {
        effect.setCauseRule(cause.getRule()).setCauseId(cause.getId());
    }
}
