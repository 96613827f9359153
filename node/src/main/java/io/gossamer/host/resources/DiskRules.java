package io.gossamer.host.resources;

import io.gossamer.config.GossamerConfig;
import io.gossamer.host.alerts.HostAlertsModule;
import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.Phrases;
import io.gossamer.proto.HostCondition;
import io.gossamer.text.Escape;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges file systems. */
final class DiskRules {
    /** Below this use, a forecast raises nothing: builds and backups write fast and then stop. */
    static final double FORECAST_FROM = 0.75;

    private static final double URGENT_FORECAST_FROM = 0.9;
    /** Full means at most 1% and 1 GiB left. Once raised, the alert lasts until three times that is free. */
    private static final double FULL_SHARE = 0.01;

    private static final double FULL_BYTES = 1L << 30;
    private static final double FULL_INODES = 1_000;
    /** A large volume at 90% has room for a long time, so it warns only by its forecast. */
    static final long AMPLE_BYTES = 200L << 30;
    /** Two checks in a row. */
    private static final double FULL_SECONDS = 1;

    private static final double FILLING_SECONDS = 180;
    /** More names would be cut from a summary. */
    private static final int NAMED_MAX = 5;

    private final String node;
    private final Conditions conditions;
    private final BiFunction<Set<Integer>, String, List<String>> serversWithFiles;
    private final Function<String, List<String>> workloadsOnMount;

    /** A cycle that comes closer to full than this is never ordinary. */
    private static final double CYCLE_USED_MAX = 0.97;

    /**
     * Space or inodes.
     *
     * @param lastingUsed the share that stays in use when its usual cycle has ended
     */
    private record Supply(boolean inodes, double used, double lastingUsed, long free, OptionalDouble secondsLeft) {
        static Supply of(boolean inodes, double used, long free, Growth growth) {
            OptionalLong recovered =
                    used < CYCLE_USED_MAX && free > 0 ? growth.cycles.recoversTo(free) : OptionalLong.empty();
            return recovered.isEmpty()
                    ? new Supply(inodes, used, used, free, growth.secondsLeft(free))
                    : new Supply(
                            inodes,
                            used,
                            Math.min(used, 1 - (1 - used) * recovered.getAsLong() / free),
                            free,
                            OptionalDouble.empty());
        }

        boolean isExhausted(int margin) {
            return used > 0 && 1 - used <= FULL_SHARE * margin && free <= (inodes ? FULL_INODES : FULL_BYTES) * margin;
        }

        boolean runsOutWithin(double seconds, double from) {
            return used >= from && secondsLeft.orElse(Double.POSITIVE_INFINITY) <= seconds;
        }

        String describe() {
            if (isExhausted(1)) {
                return inodes ? "has run out of inodes" : "is full (" + Phrases.bytes((double) free) + " left)";
            }
            String state = inodes
                    ? "has used " + Phrases.percent(used) + " of its inodes"
                    : "is " + Phrases.percent(used) + " full (" + Phrases.bytes((double) free) + " left)";
            return secondsLeft.isEmpty()
                    ? state
                    : state + forecastLeadIn() + Phrases.duration(secondsLeft.getAsDouble());
        }

        String forecastLeadIn() {
            return " and will " + (inodes ? "run out" : "be full") + " in about ";
        }
    }

    DiskRules(
            String node,
            Conditions conditions,
            BiFunction<Set<Integer>, String, List<String>> serversWithFiles,
            Function<String, List<String>> workloadsOnMount) {
        this.node = node;
        this.conditions = conditions;
        this.serversWithFiles = serversWithFiles;
        this.workloadsOnMount = workloadsOnMount;
    }

    static String id(Mount mount) {
        return Escape.truncate(Escape.line(mount.path()), 200);
    }

    void judge(Mounts.State state, GossamerConfig config) {
        String id = id(state.mount);
        if (state.mount.readOnly()
                && (state.wasWritable || state.mount.failed() || conditions.isRaised(HostRule.HOST_READ_ONLY, id))) {
            conditions.holds(
                    HostRule.HOST_READ_ONLY,
                    id,
                    FULL_SECONDS,
                    () -> describe(HostRule.HOST_READ_ONLY, state, "has turned read-only"));
        }
        MountUsage usage = state.usage;
        if (usage == null) {
            conditions.keep(HostRule.HOST_DISK_FULL, id);
            conditions.keep(HostRule.HOST_DISK_FILLING, id);
            return;
        }
        List<Supply> supplies = List.of(
                Supply.of(false, usage.spaceUsed(), usage.availableBytes(), state.space),
                Supply.of(true, usage.inodesUsed(), usage.freeInodes(), state.inodes));
        int margin = conditions.isRaised(HostRule.HOST_DISK_FULL, id) ? 3 : 1;
        double urgent = HostRule.HOST_DISK_FULL.parameter(config, "forecast_seconds") * margin;
        Optional<Supply> full = supplies.stream()
                .filter(supply -> supply.isExhausted(margin) || supply.runsOutWithin(urgent, URGENT_FORECAST_FROM))
                .findFirst();
        full.ifPresent(supply -> conditions.holds(
                HostRule.HOST_DISK_FULL,
                id,
                FULL_SECONDS,
                () -> describe(HostRule.HOST_DISK_FULL, state, supply.describe())));
        boolean kept = keepResumedForecast(HostRule.HOST_DISK_FULL, state, supplies, urgent, URGENT_FORECAST_FROM);

        boolean warned = conditions.isRaised(HostRule.HOST_DISK_FILLING, id);
        if ((full.isPresent() || kept) && !warned && HostRule.HOST_DISK_FULL.isEnabled(config)) {
            return;
        }
        double ratio = HostRule.HOST_DISK_FILLING.parameter(config, "used_ratio") - (warned ? 0.02 : 0);
        boolean ratioSet = HostRule.HOST_DISK_FILLING.isSet(config, "used_ratio");
        double soon = HostRule.HOST_DISK_FILLING.parameter(config, "forecast_seconds") * (warned ? 1.5 : 1);
        supplies.stream()
                .filter(supply -> ((ratioSet ? supply.used() : supply.lastingUsed()) >= ratio
                                && (supply.inodes() || supply.free() < AMPLE_BYTES))
                        || supply.runsOutWithin(soon, FORECAST_FROM))
                .findFirst()
                .ifPresent(supply -> conditions.holds(
                        HostRule.HOST_DISK_FILLING,
                        id,
                        FILLING_SECONDS,
                        () -> describe(HostRule.HOST_DISK_FILLING, state, supply.describe())));
        keepResumedForecast(HostRule.HOST_DISK_FILLING, state, supplies, soon, FORECAST_FROM);
    }

    /** Keeps a forecast from before this daemon started until it can be made again or space is freed. Returns whether it did. */
    private boolean keepResumedForecast(
            HostRule rule, Mounts.State state, List<Supply> supplies, double seconds, double from) {
        String id = id(state.mount);
        String summary = conditions.resumedSummary(rule, id);
        for (Supply supply : supplies) {
            Growth growth = supply.inodes() ? state.inodes : state.space;
            if (summary.contains(supply.forecastLeadIn())
                    && supply.used() >= from
                    && growth.isTooShortFor(seconds)
                    && !growth.wasFreed(supply.free())) {
                conditions.keep(rule, id);
                return true;
            }
        }
        return false;
    }

    private HostCondition.Builder describe(HostRule rule, Mounts.State state, String text) {
        String id = id(state.mount);
        List<String> users = state.usage == null
                ? List.of()
                : serversWithFiles.apply(state.usage.owners(), state.mount.device()).stream()
                        .limit(NAMED_MAX)
                        .toList();
        String holders = Stream.concat(users.stream(), workloadsOnMount.apply(state.mount.path()).stream())
                .distinct()
                .limit(NAMED_MAX)
                .collect(Collectors.joining(", "));
        String subject = id + " on " + node;
        String grown = state.files == null || rule == HostRule.HOST_READ_ONLY ? "" : state.files.clause();
        HostCondition.Builder condition = rule.condition(
                        id,
                        subject,
                        subject + " " + text + (holders.isEmpty() ? "" : "; it holds files of " + holders)
                                + (grown.isEmpty() ? "" : "; " + grown))
                .putLabels("mount", id);
        if (users.size() == 1) {
            condition.putLabels("program", users.get(0));
        } else if (users.size() > 1) {
            condition.putLabels(HostRule.PROGRAMS_LABEL, String.join(", ", users));
        }
        if (state.usage != null && state.usage.holdsDataDirectory()) {
            condition.putLabels(HostAlertsModule.DATA_DIRECTORY_LABEL, "true");
        }
        return condition;
    }
}
