package io.gossamer.diagnosis.rank;

import io.gossamer.proto.CauseSampleReply;
import java.util.List;
import java.util.Map;

/**
 * Whole traces from a period, and totals that were estimated from more than those.
 *
 * @param traces the spans of each trace, parents before their children
 * @param seconds the length of the period
 * @param requests by service, estimated for the whole period
 * @param untracedLogs by service, the warnings and errors that belong to no trace
 */
public record Sample(
        List<List<SampledSpan>> traces,
        double seconds,
        Map<String, Double> requests,
        Map<String, List<CauseSampleReply.LogCount>> untracedLogs) {
    public static final Sample EMPTY = new Sample(List.of(), 0, Map.of(), Map.of());
}
