package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.SpanTotals;
import io.gossamer.proto.SpanTotalsRequest;
import io.gossamer.telemetry.query.QueryRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * What the access logs or job logs of one program on one node count.
 *
 * @param program the site's name if the log's writer is unknown
 * @param sites the services under which they are counted
 */
@NullMarked
public record LoggedProgram(String program, String node, Set<String> sites, RequestStats requests) {
    /** @param traced whether a site sends spans; its log then counts only the proxy's own failures, and is left out */
    static List<LoggedProgram> read(QueryRun run, SpanCounts counts, double seconds, Predicate<String> traced) {
        List<LoggedProgram> found = new ArrayList<>();
        if (counts.logged.isEmpty()) {
            return found;
        }
        TimeRange range = counts.withLogged();
        SpanTotalsRequest request =
                SpanTotalsRequest.newBuilder().setLogged(true).build();
        new TreeMap<>(run.ask(counts.logged.keySet(), range.request().setTotals(request))).forEach((node, reply) -> {
            Map<String, RequestTally> tallies = new TreeMap<>();
            Map<String, Set<String>> sites = new TreeMap<>();
            for (SpanTotals.Row row : reply.getTotals().getRowsList()) {
                if (!traced.test(row.getService())) {
                    for (String program :
                            row.getProgramsCount() == 0 ? List.of(row.getService()) : row.getProgramsList()) {
                        tallies.computeIfAbsent(program, first -> new RequestTally())
                                .add(RequestTally.of(row));
                        sites.computeIfAbsent(program, first -> new TreeSet<>()).add(row.getService());
                    }
                }
            }
            tallies.forEach((program, tally) -> found.add(new LoggedProgram(
                    program,
                    node,
                    sites.getOrDefault(program, Set.of()),
                    tally.describe(seconds).build())));
        });
        return found;
    }
}
