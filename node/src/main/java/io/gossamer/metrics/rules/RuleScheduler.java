package io.gossamer.metrics.rules;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** Starts each group when it is due, while this node leads. Thread-safe. */
final class RuleScheduler {
    /** Below the queue of a node's worker pool. */
    private static final int RUNNING_MAX = 32;

    /** A group and its last evaluation. */
    static final class Scheduled {
        final GroupRunner runner;
        volatile long evaluatedAt;
        volatile long tookNanos;
        private volatile boolean running;
        private long slot;

        Scheduled(GroupRunner runner) {
            this.runner = runner;
        }
    }

    private final GroupRunner.Environment environment;
    private final AtomicInteger running = new AtomicInteger();
    private volatile List<Scheduled> groups = List.of();
    private volatile Map<String, RuleState> states = Map.of();
    private boolean led;

    RuleScheduler(Function<IntSupplier, GroupRunner.Environment> environment) {
        this.environment = environment.apply(this::room);
    }

    private int room() {
        return RuleLimits.ALERTS_MAX
                - states.values().stream()
                        .mapToInt(state -> state.alerts().size())
                        .sum();
    }

    List<Scheduled> groups() {
        return groups;
    }

    /** By the rule's id. */
    Map<String, RuleState> states() {
        return states;
    }

    /** Rules that stay keep their alerts. All are evaluated at the next tick. */
    synchronized void use(List<RuleGroup> wanted) {
        use(wanted, states);
    }

    private void use(List<RuleGroup> wanted, Map<String, RuleState> before) {
        List<Scheduled> next = wanted.stream()
                .map(group -> new Scheduled(new GroupRunner(group, before, environment)))
                .toList();
        next.stream()
                .min(Comparator.comparing(group -> group.runner.group.interval()))
                .ifPresent(group -> group.runner.reportsNodes = true);
        Map<String, RuleState> byId = new LinkedHashMap<>();
        for (Scheduled group : next) {
            group.runner.states.forEach(state -> byId.put(state.rule.id(), state));
            byId.put(group.runner.failing.rule.id(), group.runner.failing);
        }
        for (RuleState input : byId.values()) {
            if (input.rule.records()) {
                byId.values().stream()
                        .filter(state -> state.rule.query().reads(input.rule.name()))
                        .forEach(state -> state.inputs.add(input));
            }
        }
        states = byId;
        groups = next;
    }

    /** Does not block. */
    synchronized void tick(boolean leads, long nowMillis) {
        if (led && !leads) {
            use(groups.stream().map(group -> group.runner.group).toList(), Map.of());
        }
        led = leads;
        if (leads) {
            groups.stream()
                    .filter(group -> !group.running && group.runner.group.slot(nowMillis) != group.slot)
                    .sorted(Comparator.comparingLong(group -> group.slot))
                    .limit(Math.max(0, RUNNING_MAX - running.get()))
                    .forEach(group -> start(group, nowMillis));
        }
    }

    private void start(Scheduled scheduled, long nowMillis) {
        RuleGroup group = scheduled.runner.group;
        long slot = group.slot(nowMillis);
        boolean first = scheduled.slot == 0;
        boolean late = !first && slot - scheduled.slot > group.interval().toMillis();
        long time = first ? nowMillis : slot;
        long startNanos = environment.nanoTime().getAsLong();
        scheduled.slot = slot;
        scheduled.running = true;
        running.incrementAndGet();
        var unused = scheduled
                .runner
                .evaluate(time - group.offset().toMillis(), late)
                .thenRun(() ->
                        scheduled.runner.endInherited(time - group.offset().toMillis()))
                .whenComplete((done, failure) -> {
                    scheduled.evaluatedAt = time;
                    scheduled.tookNanos = environment.nanoTime().getAsLong() - startNanos;
                    scheduled.running = false;
                    running.decrementAndGet();
                });
    }
}
