package io.gossamer.history.reports;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.history.series.EndSelector;
import io.gossamer.proto.PeriodFigures;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The {@code reports.*} keys. */
public record ReportsConfig(
        double availability,
        double minCoverage,
        List<Objective> objectives,
        List<Schedule> schedules,
        List<Path> fonts) {
    /** The availability that selected links, or targets, should reach. */
    public record Objective(String name, EndSelector from, EndSelector to, boolean targets, double availability) {}

    /** A report that is mailed after each period. */
    public record Schedule(
            String name, ReportPeriod every, String receiver, String format, EndSelector from, EndSelector to) {}

    /** Absorbs floating-point error, so that exactly 99.9% meets an objective of 99.9%. */
    private static final double TOLERANCE = 1e-12;

    private static final ValueType<EndSelector> SELECTOR = Scalars.of(
            "a selector such as zone=eu or tag=role=db",
            EndSelector::parse,
            selector -> Scalars.quote(selector.toString()));
    private static final ConfigKey<String> NAME =
            ConfigKey.field("name", Scalars.text("a name of up to 100 characters", "[^\\p{Cntrl}]{1,100}"));
    private static final ConfigKey<EndSelector> FROM = ConfigKey.field("from", SELECTOR);
    private static final ConfigKey<EndSelector> TO = ConfigKey.field("to", SELECTOR);
    private static final ConfigKey<EndSelector> TARGET = ConfigKey.field("target", SELECTOR);
    private static final ConfigKey<Double> GOAL = ConfigKey.field("availability", Quantity.ratio(0, 1));
    private static final ConfigKey<String> EVERY =
            ConfigKey.field("every", Scalars.word(List.of("day", "week", "month")));
    private static final ConfigKey<String> RECEIVER = ConfigKey.field("receiver", Scalars.line());
    private static final ConfigKey<String> FORMAT =
            ConfigKey.field("format", Scalars.word(List.of("pdf", "html")), "pdf");

    private static final ConfigKey<Double> AVAILABILITY = ConfigKey.of(
                    "reports.availability",
                    Quantity.ratio(0, 1),
                    "0.999",
                    "Availability objective for all links and targets.")
            .reloadable();
    private static final ConfigKey<Double> MIN_COVERAGE = ConfigKey.of(
                    "reports.min_coverage",
                    Quantity.ratio(0, 1),
                    "0.95",
                    "An objective counts as met only if this share of the period was measured.")
            .reloadable();
    private static final ConfigKey<List<ConfigValues>> OBJECTIVES = ConfigKey.of(
                    "reports.objectives",
                    Plurals.list(ConfigValues.mapping(NAME, FROM, TO, TARGET, GOAL)),
                    "[]",
                    "Further objectives, for selected links or targets; see docs/history.md.")
            .reloadable();
    private static final ConfigKey<List<ConfigValues>> SCHEDULES = ConfigKey.of(
                    "reports.schedules",
                    Plurals.list(ConfigValues.mapping(NAME, EVERY, RECEIVER, FORMAT, FROM, TO)),
                    "[]",
                    "Reports sent through an e-mail receiver after each day, week or month.")
            .reloadable();
    private static final ConfigKey<List<Path>> FONTS = ConfigKey.of(
                    "reports.fonts",
                    Plurals.list(Scalars.path()),
                    "[]",
                    "TrueType files for scripts that the bundled PDF font lacks.")
            .reloadable();

    public static final ConfigSection<ReportsConfig> SECTION =
            ConfigSection.of(List.of(AVAILABILITY, MIN_COVERAGE, OBJECTIVES, SCHEDULES, FONTS), (values, context) -> {
                List<Objective> objectives = new ArrayList<>();
                for (ConfigValues each : values.get(OBJECTIVES)) {
                    if (each.isSet(TO) && each.isSet(TARGET)) {
                        throw each.error(TARGET, "cannot be combined with 'to'").within("reports.objectives");
                    }
                    objectives.add(new Objective(
                            each.get(NAME),
                            each.find(FROM).orElse(EndSelector.ALL),
                            each.find(each.isSet(TARGET) ? TARGET : TO).orElse(EndSelector.ALL),
                            each.isSet(TARGET),
                            each.find(GOAL).orElse(values.get(AVAILABILITY))));
                }
                Map<String, Schedule> schedules = new LinkedHashMap<>();
                for (ConfigValues each : values.get(SCHEDULES)) {
                    Schedule schedule = new Schedule(
                            each.get(NAME),
                            ReportPeriod.valueOf(each.get(EVERY).toUpperCase(Locale.ROOT)),
                            each.get(RECEIVER),
                            each.get(FORMAT),
                            each.find(FROM).orElse(EndSelector.ALL),
                            each.find(TO).orElse(EndSelector.ALL));
                    if (schedules.put(schedule.name, schedule) != null) {
                        throw each.error(NAME, "is used twice").within("reports.schedules");
                    }
                }
                for (Path font : values.get(FONTS)) {
                    if (!Files.isReadable(font)) {
                        throw values.error(FONTS, "cannot read " + font);
                    }
                }
                return new ReportsConfig(
                        values.get(AVAILABILITY),
                        values.get(MIN_COVERAGE),
                        List.copyOf(objectives),
                        List.copyOf(schedules.values()),
                        values.get(FONTS));
            });

    /** Whether figures reach an objective: met, missed, incomplete or no data. */
    public String result(PeriodFigures figures, double objective) {
        if (!figures.hasAvailabilityRatio()) {
            return "no data";
        }
        if (figures.getAvailabilityRatio() < objective - TOLERANCE) {
            return "missed";
        }
        return figures.getCoverageRatio() < minCoverage - TOLERANCE ? "incomplete" : "met";
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
