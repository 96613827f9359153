package io.gossamer.host.databases;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.proto.Database;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the time of statements back from this node's series. Blocks. */
record StatementHistory(String node, SeriesSource store) {
    private static final int LISTED_MAX = 50;

    /** Fewer samples do not show what is usual. */
    private static final double USUAL_SECONDS_MIN = 20;

    /** A counter's increase before the range, and within it. */
    private record Split(double before, double within) {
        static final Split NONE = new Split(0, 0);

        Split plus(Split other) {
            return new Split(before + other.before, within + other.within);
        }
    }

    /** Adds the statements of a range. What came from {@code usualMillis} to its start is the usual. */
    Database addTo(Database database, long usualMillis, long fromMillis, long toMillis) {
        Split sampled = read(DatabaseSeries.SAMPLED, database, usualMillis, fromMillis, toMillis)
                .getOrDefault("", Split.NONE);
        Database.Builder all = database.toBuilder().setSampledSeconds(sampled.within());
        read(DatabaseSeries.STATEMENT, database, usualMillis, fromMillis, toMillis).entrySet().stream()
                .filter(each -> each.getValue().within() > 0 && sampled.within() > 0)
                .sorted(Map.Entry.comparingByValue((a, b) -> Double.compare(b.within(), a.within())))
                .limit(LISTED_MAX)
                .forEach(each -> {
                    Database.Statement.Builder statement = all.addStatementsBuilder()
                            .setText(each.getKey())
                            .setSeconds(each.getValue().within())
                            .setSessions(each.getValue().within() / sampled.within());
                    if (sampled.before() >= USUAL_SECONDS_MIN) {
                        statement.setUsualSessions(each.getValue().before() / sampled.before());
                    }
                });
        return all.build();
    }

    /** By statement. The counters are recorded from zero, and start again after a restart or an idle time. */
    private Map<String, Split> read(
            String counter, Database database, long usualMillis, long fromMillis, long toMillis) {
        Map<String, Split> increases = new HashMap<>();
        List<Matcher> matchers = List.of(
                Matcher.equal(Labels.NAME, counter + "_total"),
                Matcher.equal("job", "gossamer"),
                Matcher.equal("instance", node),
                Matcher.equal("socket", database.getSocket()));
        store.select(matchers, usualMillis, toMillis, (labels, samples) -> {
            samples.removeStaleMarkers();
            double[] sums = new double[2];
            for (int i = 1; i < samples.size(); i++) {
                double step = samples.value(i) - samples.value(i - 1);
                sums[samples.time(i) > fromMillis ? 1 : 0] += step >= 0 ? step : samples.value(i);
            }
            increases.merge(labels.get("statement"), new Split(sums[0], sums[1]), Split::plus);
        });
        return increases;
    }
}
