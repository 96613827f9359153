package io.gossamer.diagnosis.evidence;

import io.gossamer.inventory.Platform;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.proto.TopologyPart;
import io.gossamer.proto.WorkloadSample;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** Makes a frame of the workloads' states whenever they have changed. A node without containers makes none. Not thread-safe. */
@NullMarked
public final class WorkloadFrames {
    /** An export may begin at any time, so unchanged states are repeated. */
    private static final long REPEAT_MILLIS = 30_000;

    private final Platform platform;
    private final UnaryOperator<String> quotations;
    private final Series local = new Series();
    private final Series cluster = new Series();

    /** @param quotations gives what may be kept of a quotation */
    public WorkloadFrames(Platform platform, UnaryOperator<String> quotations) {
        this.platform = platform;
        this.quotations = quotations;
    }

    public List<EvidenceFrame.Builder> next(long nowMillis) {
        List<EvidenceFrame.Builder> frames = new ArrayList<>();
        local.next(platform.localStates(nowMillis).toSample())
                .ifPresent(sample -> frames.add(EvidenceFrame.newBuilder().setWorkloads(sample)));
        cluster.next(platform.clusterStates(nowMillis).toSample())
                .ifPresent(sample -> frames.add(EvidenceFrame.newBuilder().setCluster(sample)));
        return frames;
    }

    private final class Series {
        private Set<List<?>> written = Set.of();
        private long writtenMillis;

        Optional<WorkloadSample> next(WorkloadSample sample) {
            long now = sample.getAtMillis();
            WorkloadSample.Builder kept = sample.toBuilder();
            Set<List<?>> content = new HashSet<>();
            for (TopologyPart.Builder part : List.of(
                    kept.getFactsBuilder(),
                    kept.getEventsBuilder(),
                    kept.getStandingBuilder(),
                    kept.getOutagesBuilder())) {
                part.getEdgesList()
                        .forEach(edge -> content.add(
                                List.of(edge.getFrom(), edge.getKind(), edge.getTo(), edge.getLastAgeMillis() == 0)));
                for (TopologyPart.Observation.Builder seen : part.getObservationsBuilderList()) {
                    seen.setQuotation(quotations.apply(seen.getQuotation()));
                    content.add(List.of(
                            seen.getEntity(), seen.getKind(), seen.getQuotation(), now - seen.getOnsetAgeMillis()));
                }
            }
            if (content.equals(written) && (content.isEmpty() || Math.abs(now - writtenMillis) < REPEAT_MILLIS)) {
                return Optional.empty();
            }
            written = content;
            writtenMillis = now;
            return Optional.of(kept.build());
        }
    }
}
