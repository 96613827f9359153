package io.gossamer.lab.stock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossamer.lab.stock.Truth.Outage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class OutageScenarioTest {
    private static final String VALID = """
            application: node
            title: A bad version
            outage: partial
            guilty: [checkout, 5432]
            trigger: 1.10
            inject: |
              release checkout 1.10 a b
              deploy checkout 1.10
            heal: rollback checkout
            """;

    private static void assertRejected(String yaml, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> OutageScenario.parse("bad", yaml))
                .withMessageStartingWith("scenario bad: ")
                .withMessageContaining(message);
    }

    @Test
    void valuesStayText() {
        OutageScenario scenario = OutageScenario.parse("bad-version", VALID);

        assertThat(scenario.guilty()).containsExactly("checkout", "5432");
        assertThat(scenario.trigger()).containsExactly("1.10");
        assertThat(scenario.inject().lines()).hasSize(2);
        assertThat(scenario.seconds()).isEqualTo(70);
    }

    @Test
    void mistakesAreNamed() {
        assertRejected("", "expected a mapping");
        assertRejected(VALID + "gilty: x", "unknown key 'gilty'");
        assertRejected(VALID + "heal: again", "duplicate key");
        assertRejected(VALID + "seconds: 1m", "seconds must be");
        assertRejected(VALID.replace("node", "ruby"), "application must be");
        assertRejected(VALID.replace("partial", "some"), "outage must be");
        assertRejected(VALID.replace("partial", "none"), "a harmless event has none");
        assertRejected(VALID.replace("[checkout, 5432]", "[]"), "a fault needs 'guilty'");
        assertRejected(VALID.replace("[checkout, 5432]", "[[checkout]]"), "a list of words");
        assertRejected(VALID.replace(" rollback checkout", ""), "'heal' is missing");
        assertRejected(VALID.replace("rollback checkout", "[a, b]"), "'heal' must be text");
    }

    @Test
    void theShortCheckPlaysEveryKindOfEventOfTheOrdinaryDay() throws IOException {
        assertThat(events("stock/ordinary-day")).isNotEmpty().isEqualTo(events("stock/ordinary-day-check"));
    }

    private static Set<String> events(String directory) throws IOException {
        return OutageScenario.readAll(Path.of(directory)).stream()
                .flatMap(scenario -> scenario.inject().lines())
                .filter(line -> line.matches("\\d+:\\d+ .*"))
                .map(line -> line.split(" ", -1)[1])
                .collect(Collectors.toSet());
    }

    @Test
    void everyApplicationHasFaultsAndHarmlessEvents() throws IOException {
        List<OutageScenario> all = new ArrayList<>(OutageScenario.readAll(Path.of("stock/scenarios")));
        all.addAll(OutageScenario.readAll(Path.of("stock/first-try")));
        all.addAll(OutageScenario.readAll(Path.of("stock/host-faults")));
        all.addAll(OutageScenario.readAll(Path.of("stock/ordinary-day-check")));
        all.addAll(OutageScenario.readAll(Path.of("containers/scenarios")));
        for (String system : new File("containers/systems").list()) {
            all.addAll(OutageScenario.readAll(Path.of("containers/systems", system, "scenarios")));
        }

        for (String application : OutageScenario.APPLICATIONS) {
            assertThat(all)
                    .filteredOn(scenario -> scenario.application().equals(application))
                    .extracting(OutageScenario::outage)
                    .contains(Outage.PARTIAL, Outage.NONE);
        }
    }
}
