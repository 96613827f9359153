package io.gossamer.host.resources;

import io.gossamer.config.GossamerConfig;
import io.gossamer.inventory.HostRule;
import io.gossamer.proto.HostCondition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Warns of the sources that keep failing, because their alerts cannot fire meanwhile. Thread-safe. */
@NullMarked
public final class BlindSources {
    private final String node;
    private final Map<String, Supplier<Optional<String>>> problems = new TreeMap<>();
    private final Conditions conditions = new Conditions();

    public BlindSources(String node) {
        this.node = node;
    }

    public synchronized void add(String source, Supplier<Optional<String>> problem) {
        problems.put("source:" + source, problem);
    }

    /** Takes over an alert that was raised before this daemon started. */
    public synchronized void resume(HostCondition alert, long nowNanos) {
        conditions.resume(alert, nowNanos);
    }

    public synchronized List<HostCondition> check(GossamerConfig config, long nowNanos) {
        HostRule rule = HostRule.HOST_BLIND;
        conditions.begin(nowNanos);
        problems.forEach((source, problem) -> problem.get()
                .ifPresent(text -> conditions.holds(
                        rule,
                        source,
                        rule.parameter(config, "sustain_seconds"),
                        () -> rule.condition(source, node, node + " is not fully watched. " + text))));
        return conditions.end();
    }
}
