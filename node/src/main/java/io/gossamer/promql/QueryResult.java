package io.gossamer.promql;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.ValueType;
import java.util.List;
import java.util.Map;

/**
 * The answer to a query. A scalar is one series without labels, and a range query gives a range vector.
 *
 * @param string the value if the type is a string, and otherwise empty
 * @param unreached the nodes whose series are missing from the result, each with the reason
 */
public record QueryResult(
        ValueType type,
        List<Series> series,
        String string,
        List<String> warnings,
        List<String> infos,
        Map<String, String> unreached) {
    /** Has at least one sample and no stale marker. */
    public record Series(Labels labels, Samples samples) {}
}
