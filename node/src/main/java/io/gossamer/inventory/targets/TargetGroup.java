package io.gossamer.inventory.targets;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.storage.series.SeriesLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Addresses with common labels: one entry of {@code static_configs}, or of a file of targets. */
public record TargetGroup(List<String> targets, Map<String, String> labels) {
    private static final ConfigKey<List<String>> TARGETS =
            ConfigKey.field("targets", Plurals.list(Scalars.line(), Plurals.MANY_ITEMS_MAX), "[]");
    private static final ConfigKey<Map<String, String>> LABELS = ConfigKey.field(
            "labels", Plurals.map(".{1,200}", SeriesLimits.LABELS_MAX, Scalars.verbatim(Scalars.TEXT_MAX)), "{}");

    public static final ValueType<List<ConfigValues>> LIST =
            Plurals.list(ConfigValues.mapping(TARGETS, LABELS), Plurals.MANY_ITEMS_MAX);

    public static List<TargetGroup> read(List<ConfigValues> entries) throws ValueType.WrongValueException {
        List<TargetGroup> groups = new ArrayList<>();
        for (ConfigValues entry : entries) {
            groups.add(new TargetGroup(entry.get(TARGETS), entry.get(LABELS)));
        }
        return List.copyOf(groups);
    }
}
