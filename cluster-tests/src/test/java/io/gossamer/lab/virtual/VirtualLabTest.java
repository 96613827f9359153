package io.gossamer.lab.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.ConfigException;
import io.gossamer.lab.Scenarios;
import io.gossamer.lab.script.Scenario;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.LikelyCause;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class VirtualLabTest {
    private static final String SITES =
            "zones 3\nplanes 2\nage 90s\nbase delay zone1<->zone2,zone3 40ms\nbase delay zone2<->zone3 40ms\n";

    static Stream<Scenarios.Source> scenarios() throws IOException {
        return Scenarios.in(Path.of("scenarios")).stream().filter(source -> VirtualLab.supports(source.scenario()));
    }

    private static VirtualLab passes(String scenario) throws ConfigException {
        VirtualLab lab =
                new VirtualLab(Scenario.parse("test", scenario), 1, Map.of("analysis.anomaly_scores", "false"));
        assertThat(lab.run().problems()).isEmpty();
        return lab;
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void eachScenarioGivesExactlyItsAlerts(Scenarios.Source source) throws ConfigException {
        passes(source.text());
    }

    @Test
    void lossResolvesWithin75SecondsAndCanBeDiagnosedAfterwards() throws ConfigException {
        VirtualLab lab = passes(
                SITES
                        + "set analysis.localiser=neural\nexpect plane2 loss resolved 75s\nloss plane2 30%\nwait 100s\nheal\nwait 80s");
        assertThat(lab.diagnose(Duration.ofSeconds(70), List.of("n1")).getCausesList())
                .singleElement()
                .extracting(LikelyCause::getSummary)
                .asString()
                .endsWith("through hop 10.0.250.2, one of several equal-cost paths");
        assertThat(lab.diagnose(Duration.ofSeconds(70), List.of("n1", "n2")).getCausesList())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "zone1->zone2, 50ms, delay",
        "n3, 5ms, delay",
        "zone3.up, 40ms, delay",
        "zone1<->zone2, 100ms, delay",
        "n1<->n2, 10ms, delay",
        "plane1, 200ms, delay",
        "plane2, 20ms uniform 20ms, delay",
        "n3, 10ms uniform 10ms, jitter"
    })
    void oneCauseIsOneAlertWhetherOrNotItCrossesTheThreshold(String component, String delay, String kind)
            throws ConfigException {
        passes(SITES
                + "expect %s %s within 120s\ndelay %s %s\nwait 240s\nheal\nwait 60s"
                        .formatted(component, kind, component, delay));
    }

    @Test
    void aFindingThatNeverFiresDoesNotSilenceTheThresholdRules() throws ConfigException {
        Scenario scenario = Scenario.parse("test", SITES + "delay plane1 200ms\nwait 5m");
        VirtualLab lab = new VirtualLab(
                scenario, 1, Map.of("alerting.rules", "{latency_change: {parameters: {sustain_seconds: 9000}}}"));
        assertThat(lab.run().extra()).isNotEmpty().allMatch(alert -> alert.contains("_rtt "));
    }

    @Test
    void aLastingShiftResolvesAsTheNewBaseline() throws ConfigException {
        VirtualLab lab = passes(
                SITES + "set analysis.adopt_after=3m\nallow zone1<->zone2 delay\ndelay zone1<->zone2 25ms\nwait 6m");
        assertThat(lab.resolvedAlerts())
                .extracting(AlertRecord::getResolveReason)
                .containsExactly("the new level is now the baseline");
    }

    /** Scheduling delay that comes and goes: microseconds with kernel timestamps, milliseconds without. */
    @ParameterizedTest
    @CsvSource({"true, 100us pareto 500us", "false, 300us pareto 2ms"})
    void thirtyMinutesOfBusyHostsRaiseNoAlert(boolean kernelStamps, String delay) throws ConfigException {
        passes("hosts 4\nage 90s\nset probe.kernel_stamps=" + kernelStamps
                + ("\ndelay * " + delay + "\nwait 8m\nheal\nwait 2m").repeat(3));
    }
}
