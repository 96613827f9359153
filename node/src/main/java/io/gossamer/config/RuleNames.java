package io.gossamer.config;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The alert rules that exist and the numbers that each of them takes: what {@code alerting.rules} is checked against. A new
 * rule is one line in {@link #BUILT_IN}.
 */
public final class RuleNames {
    /** A number that a rule takes. */
    public record Parameter(double min, double max) {}

    private static final Map<String, Parameter> RTT = Map.of(
            "factor", new Parameter(1.05, 1000),
            "floor_seconds", new Parameter(0, 60),
            "windows", new Parameter(1, 8));

    private static final Map<String, Parameter> LATENCY = Map.of(
            "ratio",
            new Parameter(0.01, 1000),
            "floor_seconds",
            new Parameter(0, 60),
            "jitter_floor_seconds",
            new Parameter(0, 60),
            "sustain_seconds",
            new Parameter(0, 86_400),
            "forecast_seconds",
            new Parameter(0, 604_800));

    public static final RuleNames BUILT_IN = new RuleNames()
            .rule("alone", Map.of("after_seconds", new Parameter(1, 3600)))
            .rule("no_quorum")
            .rule("many_alerts")
            .rule("partition")
            .rule("node_unreachable")
            .rule("node_stopped")
            .rule("shared_down")
            .rule(
                    "shared_loss",
                    Map.of("loss_ratio", new Parameter(0.001, 1), "samples_min", new Parameter(10, 1_000_000)))
            .rule("shared_rtt", RTT)
            .rule("mtu_black_hole")
            .rule("class_lost")
            .rule("class_remarked")
            .rule("node_impaired")
            .rule("node_storage")
            .rule("telemetry_dropped")
            .rule("link_down")
            .rule("link_loss", Map.of("loss_ratio", new Parameter(0.001, 1), "samples_min", new Parameter(10, 100_000)))
            .rule("link_rtt", RTT)
            .rule("latency_change", LATENCY)
            .rule("target_latency", LATENCY)
            .rule("target_down")
            .rule("target_unreachable_from")
            .rule("certificate_expiring", Map.of("days", new Parameter(0, 3_650)));

    private static final Parameter RATIO = new Parameter(0.01, 1);
    private static final Parameter SECONDS = new Parameter(0, 604_800);

    /** The built-in rules, and those about hosts, programs and jobs, which their own modules define. */
    public static final RuleNames CONFIGURABLE = BUILT_IN.rule("host_disk_full", Map.of("forecast_seconds", SECONDS))
            .rule("host_disk_filling", Map.of("used_ratio", RATIO, "forecast_seconds", SECONDS))
            .rule("host_read_only")
            .rule("host_array_degraded", Map.of("sustain_seconds", SECONDS))
            .rule("host_memory", Map.of("used_ratio", RATIO, "sustain_seconds", SECONDS))
            .rule("host_oom_kill")
            .rule("host_cpu", Map.of("used_ratio", RATIO, "sustain_seconds", SECONDS))
            .rule("host_io", Map.of("wait_ratio", RATIO, "sustain_seconds", SECONDS))
            .rule("host_table_full")
            .rule("host_clock", Map.of("offset_seconds", new Parameter(0.01, 86_400), "sustain_seconds", SECONDS))
            .rule("host_blind", Map.of("sustain_seconds", SECONDS))
            .rule("program_down")
            .rule("program_crash_loop")
            .rule("program_exited")
            .rule("program_stuck")
            .rule("program_descriptors")
            .rule("error_flood")
            .rule("unit_failed")
            .rule("database_replica", Map.of("lag_seconds", new Parameter(1, 604_800), "sustain_seconds", SECONDS))
            .rule("database_slot", Map.of("retained_bytes", new Parameter(1, 1e15), "sustain_seconds", SECONDS))
            .rule("database_connections", Map.of("used_ratio", RATIO, "sustain_seconds", SECONDS))
            .rule("database_transaction_ids", Map.of("used_ratio", RATIO, "sustain_seconds", SECONDS))
            .rule("workload_crash_loop", Map.of("sustain_seconds", SECONDS))
            .rule("workload_unavailable", Map.of("sustain_seconds", SECONDS, "starting_seconds", SECONDS))
            .rule("workload_volume_full")
            .rule("workload_oom_kill", Map.of("sustain_seconds", new Parameter(0, 240)))
            .rule("workload_image_pull", Map.of("sustain_seconds", SECONDS))
            .rule("workload_unschedulable", Map.of("sustain_seconds", SECONDS, "draining_seconds", SECONDS))
            .rule("workload_rollout_stuck", Map.of("sustain_seconds", SECONDS))
            .rule("workload_job_failed")
            .rule("workload_job_stuck", Map.of("sustain_seconds", SECONDS, "first_seconds", SECONDS))
            .rule("workload_degraded", Map.of("sustain_seconds", SECONDS, "starting_seconds", SECONDS))
            .rule("workload_node_not_ready", Map.of("sustain_seconds", SECONDS))
            .rule("job_missed")
            .rule("job_failed")
            .rule(
                    "job_unusual",
                    Map.of(
                            "factor",
                            new Parameter(1.1, 1_000),
                            "longer_seconds",
                            SECONDS,
                            "shorter_seconds",
                            SECONDS,
                            "runs_min",
                            new Parameter(1, 7)));

    /** The rules about hosts, programs and jobs. */
    public static final Set<String> OF_HOSTS = CONFIGURABLE.names().stream()
            .filter(name -> !BUILT_IN.names().contains(name))
            .collect(Collectors.toUnmodifiableSet());

    private final Map<String, Map<String, Parameter>> parametersByRule;

    private RuleNames() {
        this(new TreeMap<>());
    }

    private RuleNames(Map<String, Map<String, Parameter>> parametersByRule) {
        this.parametersByRule = parametersByRule;
    }

    public RuleNames rule(String name) {
        return rule(name, Map.of());
    }

    /** These and one more (or one with other parameters). */
    public RuleNames rule(String name, Map<String, Parameter> parameters) {
        Map<String, Map<String, Parameter>> more = new TreeMap<>(parametersByRule);
        more.put(name, new TreeMap<>(parameters));
        return new RuleNames(more);
    }

    /** Ordered. */
    public Set<String> names() {
        return java.util.Collections.unmodifiableSet(parametersByRule.keySet());
    }

    /** Ordered by name; empty for an unknown rule. */
    public Map<String, Parameter> parameters(String rule) {
        return parametersByRule.getOrDefault(rule, Map.of());
    }

    Collection<String> parameterNames(String rule) {
        return parameters(rule).keySet();
    }
}
