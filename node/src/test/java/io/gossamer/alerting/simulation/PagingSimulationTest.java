package io.gossamer.alerting.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random systems, faults and settings keep the properties of paging:
 *
 * <ol>
 *   <li>Every lasting outage that is not muted reaches each receiver of its severity in time, in a message that names who is hurt.
 *   <li>An unrelated fault, silence or acknowledgement never removes or downgrades a page.
 *   <li>With a right and timely analysis, one fault wakes each receiver once, in whatever order its alerts fire.
 *   <li>Every page is resolved after its repair, and not before.
 *   <li>Trouble that returns after a recovery, goes on for another reason or becomes much worse pages again.
 *   <li>Trouble that is over wakes nobody.
 *   <li>Trouble that begins after an incident has resolved is not listed under it, even while it is muted.
 * </ol>
 *
 * <p>{@code -Dseed.first} and {@code -Dseeds} choose other seeds.
 */
@Tag("slow")
class PagingSimulationTest {
    private static final int SEEDS_LISTED_MAX = 12;
    private static final long QUICK_SEEDS = 100;

    @Test
    void noOutageLosesItsPage() {
        assertNoViolation(Long.getLong("seed.first", 1), Long.getLong("seeds", QUICK_SEEDS));
    }

    @Test
    @Tag("soak")
    void norDoesAnyOfManyMore() {
        assertNoViolation(1 + QUICK_SEEDS, 300);
    }

    private static void assertNoViolation(long first, long count) {
        Map<String, List<Long>> seedsByProperty = new TreeMap<>();
        String firstReport = "";
        for (long seed = first; seed < first + count; seed++) {
            Scenario scenario = Scenario.draw(seed);
            List<String> violations = Oracle.violations(scenario, new SimulatedMesh(scenario).run());
            for (String property : violations.stream()
                    .map(text -> text.substring(0, 1))
                    .distinct()
                    .toList()) {
                seedsByProperty
                        .computeIfAbsent(property, none -> new ArrayList<>())
                        .add(seed);
            }
            if (!violations.isEmpty() && firstReport.isEmpty()) {
                firstReport = report(scenario);
            }
        }
        StringBuilder counts = new StringBuilder();
        seedsByProperty.forEach((property, seeds) -> counts.append("Property %s fails on %d seeds, such as %s%n"
                .formatted(property, seeds.size(), seeds.subList(0, Math.min(SEEDS_LISTED_MAX, seeds.size())))));
        assertThat(seedsByProperty.keySet())
                .withFailMessage("%sRepeat one with -Dseed.first=SEED -Dseeds=1.%n%s", counts, firstReport)
                .isEmpty();
    }

    /** Further seeds have found these. */
    @ParameterizedTest
    @ValueSource(
            longs = {
                643, 10_129, 10_214, 12_110, 12_684, 13_650, 13_704, 14_543, 17_344, 17_594, 19_131, 20_132, 20_665,
                20_780, 21_723, 40_193, 42_049, 43_159, 43_674, 43_733, 44_911, 46_049, 46_338, 46_920, 47_352, 48_879
            })
    void aRareOrderOfEventsLosesNoPage(long seed) {
        Scenario scenario = Scenario.draw(seed);
        assertThat(Oracle.violations(scenario, new SimulatedMesh(scenario).run()))
                .isEmpty();
    }

    /** The scenario, its violations, and each change of an alert and each message in the order of time. */
    static String report(Scenario scenario) {
        SimulatedMesh mesh = new SimulatedMesh(scenario).traced().run();
        List<String> lines = new ArrayList<>(mesh.trace);
        mesh.inboxes.forEach(inbox -> inbox.entries.forEach(
                entry -> lines.add("%4d %s <- %s".formatted(entry.second(), inbox.name(), entry))));
        lines.sort((one, other) -> one.substring(0, 4).compareTo(other.substring(0, 4)));
        return scenario + "\n" + String.join("\n", Oracle.violations(scenario, mesh)) + "\n" + String.join("\n", lines);
    }
}
