package io.gossamer.lab.virtual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.DOUBLE;

import io.gossamer.config.ConfigException;
import io.gossamer.lab.Scenarios;
import io.gossamer.lab.script.Scenario;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.LikelyCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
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

    @ParameterizedTest
    @CsvSource({"n5, 6%, 25", "zone1->zone2, 10%, 25", "zone3.up.plane2, 30%, 25", "n1->n4, 20%, 30", "n1->n5, 6%, 60"})
    void lossIsReportedSoonAndStatedSinceItsOnset(String component, String loss, int seconds) throws ConfigException {
        VirtualLab lab = passes(SITES
                + "expect %s loss within %ds\nloss %s %s\nwait 100s\nheal\nwait 30s"
                        .formatted(component, seconds, component, loss));
        assertThat(lab.statedLossShares()).singleElement(DOUBLE).isBetween(0.65, 1.5);
    }

    @ParameterizedTest
    @CsvSource({"1, ->n1, 20%", "1, n2->, 10%", "3, ->n3, 10%", "1, n3, 10%", "1, n1->n2, 20%", "3, n2<->n3, 10%"})
    void oneFaultAmongThreeNodesPagesOnce(int zones, String component, String loss) throws ConfigException {
        passes("hosts 3\nzones %d\nage 90s\nexpect %s loss within 45s\nloss %s %s\nwait 100s\nheal\nwait 80s"
                .formatted(zones, component, component, loss));
    }

    @ParameterizedTest
    @CsvSource({"n1->n2, 30%, 30%", "n1->n2, 10%, 40%", "->n1, 10%, 40%"})
    void aResolvedAlertStatesTheLastLevelOfItsLoss(String component, String first, String last) throws ConfigException {
        VirtualLab lab =
                passes("hosts 3\nage 90s\nexpect %s loss\nloss %s %s\nwait 40s\nloss %s %s\nwait 40s\nheal\nwait 90s"
                        .formatted(component, component, first, component, last));
        Matcher stated = Pattern.compile("([\\d.]+) ?% packet loss")
                .matcher(lab.resolvedAlerts().get(0).getSummary());
        assertThat(stated.find()).isTrue();
        assertThat(Double.parseDouble(stated.group(1)) / Double.parseDouble(last.replace("%", "")))
                .isBetween(0.7, 1.3);
    }

    @Test
    void aSharedDelayIsReportedWithinTwoWindowsAndAHalf() throws ConfigException {
        passes(SITES + "expect zone1->zone3 delay within 30s\ndelay zone1->zone3 100ms\nwait 60s\nheal\nwait 30s");
    }

    @ParameterizedTest
    @CsvSource({"zone1<->zone2, 25ms", "n1->n5, 60ms", "n1<->n2, 10ms", "plane1, 200ms"})
    void aLargeRiseIsReportedWithinFortySeconds(String component, String delay) throws ConfigException {
        passes(SITES
                + "expect %s delay within 40s\ndelay %s %s\nwait 100s\nheal\nwait 80s"
                        .formatted(component, component, delay));
    }

    @ParameterizedTest
    @CsvSource({"25ms, 25s", "14ms, 50s"})
    void aPassingRiseStaysQuiet(String delay, String length) throws ConfigException {
        passes(SITES + "delay zone1<->zone2 %s\nwait %s\nheal\nwait 90s".formatted(delay, length));
    }

    /** The jitter lifts the median to the threshold of link_rtt, so that each window is slow by chance. */
    @Test
    void aMinuteOfJitterAtTheThresholdStaysQuiet() throws ConfigException, IOException {
        Scenario scenario = Scenario.parse("jitter", Files.readString(Path.of("scenarios/jitter.lab")));
        for (int seed = 1; seed <= 30; seed++) {
            VirtualLab lab = new VirtualLab(scenario, seed, Map.of("analysis.anomaly_scores", "false"));
            assertThat(lab.run().extra()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void lastingJitterOnOnePairPagesOnce() throws ConfigException {
        Scenario scenario =
                Scenario.parse("test", "age 90s\nbase delay * 2ms\ndelay n1->n5 9ms uniform 9ms\nwait 120s");
        assertThat(new VirtualLab(scenario, 1, Map.of()).run().extra()).hasSize(1);
    }

    /** A window that is half slow has a slow median on only some links. One of these starts and ends falls in the middle of a window. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9})
    void aSharedDelayPagesOnceWhereverItBeginsAndEndsInAWindow(int seconds) throws ConfigException {
        passes("zones 3\nage 90s\nbase delay * 1ms\nexpect zone3.up delay within 30s\n"
                + "wait %ds\ndelay zone3.up 20ms\nwait 40s\nheal\nwait 20s".formatted(1 + seconds));
    }

    /** Together with the earlier loss in the pool, it looks like loss into zone3 for a moment. Times count from the first fault. */
    @Test
    void aDroppedSuspicionDoesNotHoldBackALinksOwnLoss() throws ConfigException {
        passes("hosts 6\nzones 3\nplanes 2\nbase delay * 200us\nallow zone1->zone3 loss\n"
                + "expect n3->n5 loss within 140s\nloss zone1->zone3 10%\nwait 32s\nheal\nwait 48s\n"
                + "loss n3->n5 15%\nwait 70s\nheal\nwait 30s");
    }

    /** The paths that get extra probes show it first. */
    @ParameterizedTest
    @CsvSource({"zone1->zone2, 4%", "n3->, 4%", "n3, 2%"})
    void mildSharedLossIsNotReportedAsThatOfOneLink(String component, String loss) throws ConfigException {
        passes(SITES
                + "expect %s loss within 90s\nloss %s %s\nwait 100s\nheal\nwait 30s"
                        .formatted(component, component, loss));
    }

    @ParameterizedTest
    @CsvSource({"n1<->n5, 100%, 2s", "n1->n5, 30%, 7s", "n5, 10%, 6s", "zone1->zone2, 15%, 6s"})
    void blipsStayQuiet(String component, String loss, String length) throws ConfigException {
        VirtualLab lab = passes(SITES
                + "loss %s %s\nwait %s\nheal\nwait 97s\n"
                        .formatted(component, loss, length)
                        .repeat(4));
        assertThat(lab.extraProbes()).isPositive();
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
                .containsExactly("the delay goes on, and its level is now the baseline");
    }

    /** Scheduling delay that comes and goes: microseconds with kernel timestamps, milliseconds without. */
    @ParameterizedTest
    @CsvSource({"true, 100us pareto 500us", "false, 300us pareto 2ms"})
    void thirtyMinutesOfBusyHostsRaiseNoAlert(boolean kernelStamps, String delay) throws ConfigException {
        passes("hosts 4\nage 90s\nset probe.kernel_stamps=" + kernelStamps
                + ("\ndelay * " + delay + "\nwait 8m\nheal\nwait 2m").repeat(3));
    }
}
