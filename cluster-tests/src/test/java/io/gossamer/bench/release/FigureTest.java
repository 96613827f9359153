package io.gossamer.bench.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FigureTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"0 | 0", "0.02837 | 0.0284", "14.66 | 14.7", "99.97 | 100", "143826.5 | 143,827", "-4.2 | -4.2"})
    void numbersHaveThreeDigitsOrAllBeforeThePoint(String value, String text) {
        assertThat(text(Figure.of("", "a", " s"), "{a: " + value + "}")).isEqualTo(text + " s");
    }

    @Test
    void targetsJudgeTheUnroundedValueInTheShownUnit() {
        Figure error = Figure.scaled("", "link.p50", 1e6, " µs").atMost(50);

        assertThat(text(error, "{link: {p50: 0.00005004}}")).isEqualTo("50 µs");
        assertThat(error.isMissed(json("{link: {p50: 0.00005004}}"))).isTrue();
        assertThat(error.isMissed(json("{link: {p50: 0.000049}}"))).isFalse();
    }

    @Test
    void aShareMeetsItsTargetExactlyAtTheBound() {
        Figure share = Figure.share("", "right", "all").atLeastShare(42, 48);

        assertThat(text(share, "{right: 42.0, all: 48.0}")).isEqualTo("42 of 48");
        assertThat(share.isMissed(json("{right: 42, all: 48}"))).isFalse();
        assertThat(share.isMissed(json("{right: 41, all: 48}"))).isTrue();
        assertThat(share.isMissed(json("{right: 0, all: 0}"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{a: null}", "{a: NaN}", "{a: {}}", "{a: '0'}"})
    void whatIsNotReportedMissesItsTarget(String result) {
        assertThat(Figure.of("", "a", "").none().isMissed(json(result))).isTrue();
        assertThat(Figure.largest("", "a", "").atMost(1).isMissed(json(result))).isTrue();
        assertThat(text(Figure.check("", "a"), result)).isEqualTo("not reported");
        assertThat(Figure.of("", "a", "").isMissed(json(result))).isFalse();
    }

    @Test
    void piecesAddTheirCountsAndGiveTheRangeOfTheirTimes() {
        List<JsonObject> pieces = json(
                "{right: 9, all: 10, seconds: 24, missed: 'a'}",
                "{right: 8, all: 8, missed: ''}",
                "{right: 7, all: 9, seconds: 19, missed: 'b, c'}");

        assertThat(Figure.share("", "right", "all").text(pieces)).isEqualTo("24 of 27");
        assertThat(Figure.largest("", "seconds", " s").text(pieces)).isEqualTo("24 s");
        assertThat(Figure.range("", "seconds", " s").text(pieces)).isEqualTo("19 to 24 s");
        assertThat(Figure.range("", "seconds", " s").text(pieces.subList(0, 2))).isEqualTo("24 s");
        assertThat(Figure.names("", "missed").text(pieces)).isEqualTo("a, b, c");
        assertThat(Figure.names("", "missed").text(pieces.subList(1, 2))).isEqualTo("none");
        assertThat(Figure.of("", "seconds", " s").text(pieces)).isEqualTo("not reported");
    }

    @Test
    void cpuTimesLeaveOutThisProcessAndIdleWaiting() {
        CpuTimes before = CpuTimes.parse(List.of("cpu  10 0 0 10 0 0 0 0 0 0", "cpu0 1", "cpu1 1", "ctxt 5"), 0);
        CpuTimes after = CpuTimes.parse(List.of("cpu  210 30 50 510 100 10 10 100 40 0", "cpu0 1", "cpu1 1"), 50);

        assertThat(after.otherCoresSince(before)).isEqualTo(0.5);
        assertThat(after.stolenShareSince(before)).isEqualTo(0.1);
    }

    /** The figures page links to these headings. */
    @Test
    void everyPartHasAMethodInTheManualAndFitsInOneSitting() throws IOException {
        List<String> manual = Files.readAllLines(Path.of("../docs/benchmarks.md"));

        assertThat(Part.splitAll(Parts.all())).extracting(Part::name).doesNotHaveDuplicates();
        assertThat(Parts.all()).allSatisfy(part -> {
            assertThat(manual).contains("### " + part.title());
            assertThat(FiguresPage.anchor(part)).matches("[a-z-]+");
            assertThat(part.usual()).isLessThanOrEqualTo(Duration.ofMinutes(100));
        });
    }

    @Test
    void thePagesShowTheStoredResults(@TempDir Path directory) throws IOException {
        WorkTree tree = new WorkTree(Path.of(".."));
        ResultStore store = new ResultStore(tree, directory.resolve("absent"), "HEAD", false);
        String readme = Files.readString(tree.top().resolve(Headlines.FILE));

        assertThat(Files.readString(tree.page(FiguresPage.FILE)))
                .as("run cluster-tests/bench release --publish")
                .isEqualTo(FiguresPage.render(Parts.all(), store));
        assertThat(readme)
                .as("run cluster-tests/bench release --publish")
                .isEqualTo(Headlines.replaceIn(readme, Parts.all(), store));
    }

    private static String text(Figure figure, String result) {
        return figure.text(json(result));
    }

    private static List<JsonObject> json(String... results) {
        return Stream.of(results)
                .map(result -> JsonParser.parseString(result).getAsJsonObject())
                .toList();
    }
}
