package io.gossamer.host.resources;

import io.gossamer.config.GossamerConfig;
import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.Phrases;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.HostSample;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Judges memory, CPU, I/O and the kernel's tables from a host's samples. For one thread. */
final class LoadRules {
    /** Use is averaged over a minute, so that a short dip does not restart a long wait. */
    private static final int AVERAGED_SAMPLES = 6;

    private static final double CPU_PRESSURE = 0.5;
    private static final double MEMORY_PRESSURE = 0.1;
    private static final double TABLE_FULL = 0.98;
    private static final double TABLE_SECONDS = 15;
    /** An OOM kill waits this long, because the alert of the server that it ended speaks for it. */
    private static final double OOM_WAIT_SECONDS = 12;

    private static final long OOM_SHOWN_NANOS = Duration.ofSeconds(30).toNanos();

    private final String node;
    private final Conditions conditions;
    private final Culprits culprits;
    private final Deque<HostSample> samples = new ArrayDeque<>();
    private long oomKills;
    private long oomNanos;
    private long oomMillis;
    private Optional<String> oomVictim = Optional.empty();

    LoadRules(String node, Conditions conditions, Culprits culprits) {
        this.node = node;
        this.conditions = conditions;
        this.culprits = culprits;
    }

    void add(HostSample sample, long nowNanos, long nowMillis) {
        samples.addLast(sample);
        if (samples.size() > AVERAGED_SAMPLES) {
            samples.removeFirst();
        }
        if (sample.getOomKills() > 0) {
            oomKills += sample.getOomKills();
            oomNanos = nowNanos;
            oomMillis = nowMillis;
            Optional<String> earlier = oomVictim;
            oomVictim = culprits.oomVictim(sample).or(() -> earlier);
        }
    }

    /**
     * @param openFiles the share of the kernel's file table that is used
     * @param oomExplained whether a program's alert already reports an OOM kill
     */
    void judge(GossamerConfig config, double openFiles, boolean oomExplained, long nowNanos, long nowMillis) {
        HostSample latest = samples.peekLast();
        if (latest == null) {
            return;
        }
        double memory = mean(HostSample::getMemoryUsed);
        if (memory >= threshold(config, HostRule.HOST_MEMORY, "used_ratio")
                && (!latest.hasMemoryPressure() || mean(HostSample::getMemoryPressure) >= MEMORY_PRESSURE)) {
            HostRule rule = HostRule.HOST_MEMORY;
            conditions.holds(rule, "", rule.parameter(config, "sustain_seconds"), () -> describeMemory(memory));
        }
        double cpu = mean(HostSample::getCpuBusy);
        if (cpu >= threshold(config, HostRule.HOST_CPU, "used_ratio")
                && (!latest.hasCpuPressure() || mean(HostSample::getCpuPressure) >= CPU_PRESSURE)) {
            raise(
                    config,
                    HostRule.HOST_CPU,
                    () -> node + " is short of CPU (" + Phrases.percent(cpu) + " busy)"
                            + blame(
                                    Culprits.Resource.CPU,
                                    usage -> String.format(Locale.ROOT, " uses the most, %.1f cores", usage)));
        }
        double io = mean(HostSample::getIoPressure);
        if (io >= threshold(config, HostRule.HOST_IO, "wait_ratio")) {
            raise(
                    config,
                    HostRule.HOST_IO,
                    () -> "Tasks on " + node + " wait for I/O " + Phrases.percent(io) + " of the time"
                            + (latest.getDisksCount() == 0
                                    ? ""
                                    : "; the slowest disk is "
                                            + latest.getDisks(0).getDevice())
                            + blame(Culprits.Resource.IO, usage -> " has the most waiting processes"));
        }
        judgeTable(
                "conntrack",
                latest.getConntrackUsed(),
                "The connection tracking table on " + node + " is full, so new connections are dropped",
                Culprits.Resource.CONNECTIONS,
                "connection");
        judgeTable(
                "files",
                openFiles,
                "The table of open files on " + node + " is full",
                Culprits.Resource.DESCRIPTORS,
                "descriptor");
        judgeOomKills(oomExplained, nowNanos, nowMillis);
    }

    private void judgeTable(String id, double used, String text, Culprits.Resource resource, String noun) {
        if (used >= TABLE_FULL - (conditions.isRaised(HostRule.HOST_TABLE_FULL, id) ? 0.05 : 0)) {
            conditions.holds(
                    HostRule.HOST_TABLE_FULL,
                    id,
                    TABLE_SECONDS,
                    () -> HostRule.HOST_TABLE_FULL.condition(
                            id,
                            node,
                            text
                                    + blame(
                                            resource,
                                            usage -> " has the most, " + Phrases.count(Math.round(usage), noun))));
        }
    }

    private void judgeOomKills(boolean explained, long nowNanos, long nowMillis) {
        boolean raised = conditions.isRaised(HostRule.HOST_OOM_KILL, "");
        if ((explained && !raised) || nowNanos - oomNanos > OOM_SHOWN_NANOS) {
            oomKills = 0;
            oomVictim = Optional.empty();
        }
        if (oomKills > 0) {
            conditions.holds(HostRule.HOST_OOM_KILL, "", OOM_WAIT_SECONDS, () -> {
                HostCondition.Builder condition = HostRule.HOST_OOM_KILL.condition(
                        "",
                        node,
                        "The kernel killed " + Phrases.count(oomKills, "process")
                                + oomVictim.map(name -> " of " + name).orElse("") + " on " + node
                                + " for lack of memory " + Phrases.at(oomMillis, nowMillis));
                oomVictim.ifPresent(name -> condition.putLabels("program", name));
                return condition;
            });
        }
    }

    private HostCondition.Builder describeMemory(double used) {
        String summary = node + " is running out of memory (" + Phrases.percent(used) + " used)";
        HostCondition.Builder condition = HostRule.HOST_MEMORY.condition("", node, summary);
        culprits.top(Culprits.Resource.MEMORY)
                .ifPresent(largest -> condition
                        .setSummary(summary + "; " + largest.program() + " uses the most, "
                                + Phrases.bytes(largest.amount()))
                        .putLabels(HostRule.PROGRAMS_LABEL, largest.program()));
        return condition;
    }

    /** A raised condition lasts until its value is five points lower. */
    private double threshold(GossamerConfig config, HostRule rule, String parameter) {
        return rule.parameter(config, parameter) - (conditions.isRaised(rule, "") ? 0.05 : 0);
    }

    private void raise(GossamerConfig config, HostRule rule, Supplier<String> summary) {
        conditions.holds(
                rule, "", rule.parameter(config, "sustain_seconds"), () -> rule.condition("", node, summary.get()));
    }

    /** The busiest program may change while an alert lasts, so it is named in the summary and is not a label. */
    private String blame(Culprits.Resource resource, DoubleFunction<String> text) {
        return culprits.top(resource)
                .map(usage -> "; " + usage.program() + text.apply(usage.amount()))
                .orElse("");
    }

    private double mean(ToDoubleFunction<HostSample> value) {
        return samples.stream().mapToDouble(value).average().orElse(0);
    }
}
