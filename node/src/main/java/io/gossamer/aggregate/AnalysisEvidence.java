package io.gossamer.aggregate;

import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.proto.SeriesReport;
import java.util.Collections;
import java.util.SortedMap;

/**
 * What measuring nodes currently report about their own series. A node with nothing abnormal reports nothing.
 *
 * @param targets by target name, then by measuring node
 */
public record AnalysisEvidence(
        SortedMap<LinkId, SeriesReport> links, SortedMap<String, SortedMap<NodeId, SeriesReport>> targets) {
    public static final AnalysisEvidence NONE =
            new AnalysisEvidence(Collections.emptySortedMap(), Collections.emptySortedMap());
}
