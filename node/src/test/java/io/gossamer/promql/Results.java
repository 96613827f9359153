package io.gossamer.promql;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Compares query results, to one part in a million. */
final class Results {
    private Results() {}

    static Map<Labels, Samples> byLabels(QueryResult result) {
        Map<Labels, Samples> all = new LinkedHashMap<>();
        result.series()
                .forEach(series ->
                        assertThat(all.put(series.labels(), series.samples())).isNull());
        return all;
    }

    /** Values closer than {@code slack} are equal too, which allows for differences of nearly equal numbers. */
    static void assertSame(Map<Labels, Samples> actual, Map<Labels, Samples> expected, double slack) {
        assertThat(actual.keySet()).containsExactlyInAnyOrderElementsOf(expected.keySet());
        expected.forEach((labels, want) -> {
            Samples got = actual.get(labels);
            boolean same = got.size() == want.size();
            for (int i = 0; same && i < want.size(); i++) {
                same = got.time(i) == want.time(i)
                        && close(got.value(i), want.value(i), slack)
                        && close(got.histogram(i), want.histogram(i), slack);
            }
            if (!same) {
                throw new AssertionError(labels + " is " + describe(got) + ", expected " + describe(want));
            }
        });
    }

    private static boolean close(double a, double b, double slack) {
        return a == b
                || (Double.isNaN(a) && Double.isNaN(b))
                || (Double.isFinite(a)
                        && Double.isFinite(b)
                        && Math.abs(a - b) <= slack + 1e-6 * Math.max(Math.abs(a), Math.abs(b)));
    }

    private static boolean close(Histogram a, Histogram b, double slack) {
        if (a == null || b == null) {
            return a == null && b == null;
        }
        if (a.schema() != b.schema()
                || a.zeroThreshold() != b.zeroThreshold()
                || !a.bounds().equals(b.bounds())) {
            return false;
        }
        Histogram differences = a.combine(b, (x, y) -> close(x, y, slack) ? 0 : 1);
        return differences.count() == 0
                && differences.sum() == 0
                && differences.buckets().isEmpty();
    }

    private static List<String> describe(Samples samples) {
        return IntStream.range(0, samples.size())
                .mapToObj(i -> (samples.histogram(i) == null ? Formats.general(samples.value(i)) : samples.histogram(i))
                        + " @" + samples.time(i))
                .toList();
    }
}
