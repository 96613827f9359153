package io.gossamer.promql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.gossamer.promql.model.Buckets;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DistributedQueryTest {
    private static final Steps RANGE = new Steps(100_000, 900_000, 50_000);

    private static ScatteredSeries randomSeries(Random random) {
        ScatteredSeries data = new ScatteredSeries(random.nextLong());
        for (int i = 0; i < 12; i++) {
            Labels labels = Labels.of("job", "j" + i % 2, "instance", "i" + i % 3, "id", "" + i / 6);
            for (String name : List.of("c_total", "g", "h", "l_bucket")) {
                Samples samples = new Samples();
                double total = 0;
                long end = 500_000L + random.nextInt(600_000);
                for (long time = random.nextInt(200_000); time < end; time += 14_000L + random.nextInt(2_000)) {
                    total = random.nextInt(25) == 0 ? 0 : total + random.nextInt(9);
                    if (random.nextInt(30) == 0) {
                        samples.add(time, Samples.STALE);
                    } else if (name.equals("h")) {
                        samples.add(
                                time,
                                new Histogram(
                                        i % 2,
                                        3 * total,
                                        5 * total,
                                        0,
                                        0,
                                        SeriesNotation.denseBuckets(i % 3, total, 2 * total),
                                        Buckets.NONE,
                                        List.of(),
                                        Histogram.Hint.UNKNOWN));
                    } else {
                        samples.add(time, name.equals("g") ? random.nextInt(7) - 2 : total);
                    }
                }
                data.add(
                        labels.with(Labels.NAME, name)
                                .with(
                                        "le",
                                        name.equals("l_bucket")
                                                ? List.of("1", "5", "+Inf").get(i % 3)
                                                : ""),
                        samples);
            }
        }
        return data;
    }

    private static Samples counter(long from, long to) {
        Samples samples = new Samples();
        for (long time = from; time < to; time += 15_000) {
            samples.add(time, 100 + time / 1000.0);
        }
        return samples;
    }

    private static ScatteredSeries oneTargetPerShard(int seriesPerTarget) {
        ScatteredSeries data = new ScatteredSeries(0);
        for (ScatteredSeries.LocalShard shard : data.shards) {
            for (int i = 0; i < seriesPerTarget; i++) {
                shard.source.add(
                        Labels.of(Labels.NAME, "x_total", "job", "api", "instance", shard.name, "id", "" + i),
                        counter(-600_000, 1_000_000));
            }
        }
        return data;
    }

    @Test
    void randomQueriesGiveTheAnswersOfOneNode() {
        int withSeries = 0;
        int seeds = Integer.getInteger("promql.seeds", 20);
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(seed);
            ScatteredSeries data = randomSeries(random);
            for (int i = 0; i < 100; i++) {
                String query = new RandomQueries(random).vector(random.nextInt(4));
                Steps steps = random.nextBoolean() ? RANGE : Steps.instant(random.nextInt(1_000_000));
                try {
                    withSeries += compare(data, query, steps) ? 1 : 0;
                } catch (AssertionError | RuntimeException failure) {
                    throw new AssertionError("seed " + seed + ", " + steps + ": " + query + ": " + failure, failure);
                }
            }
        }
        assertThat(withSeries).as("queries with a result").isGreaterThan(seeds * 50);
    }

    private static boolean compare(ScatteredSeries data, String query, Steps steps) {
        QueryResult expected;
        try {
            expected = data.onOne(query, steps);
        } catch (QueryException failure) {
            assertThat(failure.kind()).isIn(QueryException.Kind.EXECUTION, QueryException.Kind.UNSUPPORTED);
            assertThatThrownBy(() -> data.onThree(query, steps)).isInstanceOf(QueryException.class);
            return false;
        }
        Results.assertSame(Results.byLabels(data.onThree(query, steps)), Results.byLabels(expected), 1e-7);
        return !expected.series().isEmpty();
    }

    @Test
    void anAggregationTakesOneCallWhoseSizeDoesNotGrowWithTheSeries() {
        for (String query : List.of(
                "sum by (job) (rate(x_total[5m]))",
                "stddev(x_total * 2)",
                "absent_over_time(x_total[1m])",
                "count(max_over_time(x_total[5m:1m]) > 3)")) {
            ScatteredSeries few = oneTargetPerShard(2);
            ScatteredSeries many = oneTargetPerShard(500);

            few.onThree(query, RANGE);
            many.onThree(query, RANGE);

            assertThat(many.shards.get(0).bytes)
                    .as(query)
                    .isEqualTo(few.shards.get(0).bytes)
                    .isLessThan(700);
            assertThat(many.shards.get(0).calls).isOne();
        }
    }

    @Test
    void aRepeatedQueryDoesNotGrowWithTheInstancesOrWithSeriesOfOneInstanceOnSeveralShards() {
        for (String label : List.of("instance", "id")) {
            List<Long> bytes = new ArrayList<>();
            for (int count : new int[] {90, 900}) {
                ScatteredSeries data = new ScatteredSeries(0);
                for (int i = 0; i < count; i++) {
                    data.shards
                            .get(i % 3)
                            .source
                            .add(Labels.of(Labels.NAME, "x_total", label, "v" + i), counter(0, 1_000_000));
                }
                data.onThree("count(x_total)", Steps.instant(500_000));
                long before = data.shards.get(0).bytes;
                data.onThree("count(x_total)", Steps.instant(600_000));
                bytes.add(data.shards.get(0).bytes - before);

                data.shards.get(1).source.add(Labels.of(Labels.NAME, "x_total", label, "v0"), counter(0, 1_000_000));
                for (int repeat = 0; repeat < 2; repeat++) {
                    QueryResult result = data.onThree("count(x_total)", Steps.instant(600_000));
                    assertThat(result.series().get(0).samples().value(0))
                            .as("with a series on two shards")
                            .isEqualTo(count);
                }
            }
            assertThat(bytes.get(1)).as(label).isEqualTo(bytes.get(0));
        }
    }

    @Test
    void aSeriesWhoseTargetMovedCountsOnce() {
        ScatteredSeries data = oneTargetPerShard(1);
        Labels moved = Labels.of(Labels.NAME, "x_total", "job", "api", "instance", "remote");
        data.shards.get(0).source.add(moved, counter(-600_000, 450_000));
        data.shards.get(1).source.add(moved, counter(450_000, 1_000_000));

        for (String query : List.of("count(x_total)", "sum(rate(x_total[2m]))")) {
            Samples result = data.onThree(query, RANGE).series().get(0).samples();
            assertThat(IntStream.range(0, RANGE.count()).mapToObj(result::value))
                    .allSatisfy(value -> assertThat(value).isCloseTo(4, within(1e-9)));
        }
        assertThat(data.shards.get(2).calls)
                .as("calls to the shard that shares nothing")
                .isEqualTo(2);
    }

    @Test
    void aShardThatStopsAnsweringInAnyRoundIsNamedAndLeftOut() {
        for (int round = 1; round <= 3; round++) {
            ScatteredSeries data = oneTargetPerShard(1);
            Labels shared = Labels.of(Labels.NAME, "x_total", "instance", "remote");
            data.shards.get(0).source.add(shared, counter(0, 1_000_000));
            data.shards.get(1).source.add(shared, counter(0, 1_000_000));
            data.shards.get(1).failsFromCall = round;

            QueryResult result = data.onThree("count(x_total)", Steps.instant(500_000));

            assertThat(result.series().get(0).samples().value(0)).isEqualTo(3);
            assertThat(result.unreached()).isEqualTo(Map.of("b", "no answer"));
        }
    }
}
