package io.gossamer.promql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.promql.syntax.Parser;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EngineTest {
    private static final Steps HOUR = new Steps(0, 3_600_000, 60_000);

    /** Makes up series as they are read, so that the test holds none. */
    private static SeriesSource counters(int count) {
        return (matchers, from, to, visitor) -> {
            Samples samples = new Samples();
            for (int i = 0; i < count; i++) {
                samples.clear();
                for (long time = -600_000; time <= to; time += 30_000) {
                    samples.add(time, 1000 + time / 1000.0);
                }
                visitor.accept(Labels.of(Labels.NAME, "x_total", "job", "job" + i % 2, "id", "" + i), samples);
            }
        };
    }

    private static void assertFails(
            String query, Steps steps, QueryLimits limits, QueryException.Kind kind, String message) {
        assertThatThrownBy(() -> Engine.query(query, steps, limits, counters(1000)))
                .isInstanceOfSatisfying(
                        QueryException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(kind))
                .hasMessageContaining(message);
    }

    @Test
    void followsTheDocumentedLanguage() throws IOException {
        try (InputStream in = getClass().getResourceAsStream("/promql/language.test")) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            Script script = Script.run(text);

            assertThat(script.failures).isEmpty();
            assertThat(script.passed)
                    .isEqualTo(
                            text.lines().filter(line -> line.startsWith("eval")).count());
        }
    }

    @Test
    void theScriptRunnerNoticesWrongAnswers() {
        Script script = Script.run("""
                load 1m
                  a{x="1"} 1
                  a{x="2"} 2
                  h {{count:2 buckets:[2]}}
                eval instant at 0 sum(a)
                  {} 3.00001
                eval instant at 0 a
                  a{x="1"} 1
                eval instant at 0 sort(a)
                  expect ordered
                  a{x="2"} 2
                  a{x="1"} 1
                eval instant at 0 h
                  h {{count:2 buckets:[1 1]}}
                eval instant at 0 a > 5
                  expect fail
                eval instant at 0 a > 5
                  expect warn
                eval instant at 0 h + 1
                  expect no_info
                eval instant at 0 a[1m] anchored
                """);

        assertThat(script.passed).isZero();
        assertThat(script.failures).hasSize(7);
        assertThat(script.skipped).hasSize(1);
    }

    @Test
    void anAggregationHoldsItsGroupsButNotItsInput() {
        QueryLimits small = new QueryLimits(2_000, () -> false);

        QueryResult result = Engine.query("sum by (job) (rate(x_total[5m]))", HOUR, small, counters(5_000));

        assertThat(result.series()).hasSize(2).allSatisfy(series -> {
            assertThat(series.samples().size()).isEqualTo(61);
            assertThat(series.samples().value(60)).isCloseTo(2_500, within(1e-6));
        });
        assertFails("rate(x_total[5m])", HOUR, small, QueryException.Kind.LIMIT, "more than 2000 samples");
        assertFails("quantile(0.5, x_total)", HOUR, small, QueryException.Kind.LIMIT, "more than 2000 samples");
        assertFails("x_total[1h]", Steps.instant(0), small, QueryException.Kind.LIMIT, "more than 2000 samples");
    }

    @Test
    void aQueryEndsSoonAfterItsDeadline() {
        AtomicInteger polls = new AtomicInteger();
        QueryLimits limits = new QueryLimits(50_000_000, () -> polls.incrementAndGet() > 100);

        assertFails(
                "sum_over_time(sum_over_time(vector(1)[5d:1s])[5d:1s])",
                HOUR,
                limits,
                QueryException.Kind.TIMEOUT,
                "timed out");
        assertThat(polls).hasValue(101);
    }

    @Test
    void refusesRangesThatAreTooFineOrInvalid() {
        QueryLimits limits = ScatteredSeries.LIMITS;
        assertFails("1", new Steps(0, 11_001, 1), limits, QueryException.Kind.INVALID, "11000 points");
        assertFails("1", new Steps(5, 4, 1), limits, QueryException.Kind.INVALID, "before start");
        assertFails("1", Steps.instant(Long.MIN_VALUE), limits, QueryException.Kind.INVALID, "out of range");
        assertFails("x_total[5m]", HOUR, limits, QueryException.Kind.INVALID, "range vector");
        assertFails("vector(1)[1y:1ms]", Steps.instant(0), limits, QueryException.Kind.LIMIT, "subquery");
    }

    @Test
    void labelValuesCannotGrowWithoutLimit() {
        String query = "x_total";
        for (int i = 0; i < 40; i++) {
            query = "label_join(" + query + ", 'job', '', 'job', 'job')";
        }
        assertFails(query, HOUR, ScatteredSeries.LIMITS, QueryException.Kind.LIMIT, "label value");
    }

    @Test
    void theDeepestQueryFitsTheDaemonsStack() throws InterruptedException {
        String query = "sum(".repeat(Parser.DEPTH_MAX - 1) + "x_total" + ")".repeat(Parser.DEPTH_MAX - 1);
        List<QueryResult> results = new ArrayList<>();
        Thread thread = new Thread(
                null,
                () -> results.add(Engine.query(query, HOUR, ScatteredSeries.LIMITS, counters(1))),
                "query",
                512 * 1024);

        thread.start();
        thread.join();

        assertThat(results)
                .singleElement()
                .satisfies(result -> assertThat(result.series()).hasSize(1));
    }

    @Test
    void rolledUpDataWidensRangesAndSaysSo() {
        long hour = 3_600_000;
        Samples hourly = new Samples();
        for (int i = 0; i < 10; i++) {
            hourly.add(i * hour, 7200.0 * (i + 1));
        }
        hourly.setRolledUpUntil(10 * hour);
        ScatteredSeries data = new ScatteredSeries(1);
        data.add(Labels.of(Labels.NAME, "x_total"), hourly);
        Steps time = Steps.instant(5 * hour + hour / 2);

        QueryResult increase = data.onThree("increase(x_total[5m])", time);

        assertThat(increase.series().get(0).samples().value(0)).isCloseTo(600, within(1e-6));
        assertThat(increase.infos()).singleElement().asString().contains("hourly rollups");
        assertThat(increase.warnings()).isEmpty();
        assertThat(data.onThree("x_total", time).series().get(0).samples().value(0))
                .isEqualTo(43_200);
        assertThat(data.onThree("count_over_time(x_total[3h])", time).warnings())
                .singleElement()
                .asString()
                .contains("count_over_time");
    }
}
