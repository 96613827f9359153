package io.gossamer.detect.shared;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.link.LossTimeline;
import io.gossamer.detect.link.WayLosses;
import io.gossamer.detect.locate.FlowEvidence;
import io.gossamer.detect.locate.Observation;
import io.gossamer.detect.locate.Way;
import io.gossamer.model.LinkId;
import io.gossamer.proto.SeriesReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The packets on which loss is localised: those of the whole pool, or those since an onset.
 *
 * @param paths one observation per direction
 * @param flows one observation per traced route
 */
@NullMarked
record LossCounts(List<Observation> paths, List<Observation> flows) {
    /** Regular probes only. Extra probes would make the paths that got them look worse than others with the same new fault. */
    static LossCounts pooled(MeshPicture picture, Map<LinkId, WayLosses.Count> ways) {
        List<Observation> paths = new ArrayList<>();
        ways.forEach((link, way) -> add(paths, picture, link, way.sent(), way.lost()));
        return new LossCounts(paths, FlowEvidence.loss(reports(picture, ways.keySet()), picture::zoneOf));
    }

    /** Regular and extra probes. */
    static LossCounts in(LossTimeline.Period period, MeshPicture picture, Map<LinkId, WayLosses.Count> ways) {
        List<Observation> paths = new ArrayList<>();
        ways.forEach((link, way) -> {
            LossTimeline.Totals totals = LossTimeline.of(way).in(period);
            add(paths, picture, link, totals.sent(), totals.lost());
        });
        return new LossCounts(
                paths,
                FlowEvidence.lossSince(
                        reports(picture, ways.keySet()),
                        picture::zoneOf,
                        link -> picture.evidence(link)
                                .map(evidence -> (double) period.windows()
                                        / Math.max(
                                                period.windows(),
                                                evidence.pooled().windows()))
                                .orElse(1.0)));
    }

    private static void add(List<Observation> paths, MeshPicture picture, LinkId link, int sent, int lost) {
        if (sent > 0) {
            paths.add(new Observation(Way.of(picture, link), List.of(), sent, lost, Observation.BACKGROUND_LOSS));
        }
    }

    private static Map<LinkId, SeriesReport> reports(MeshPicture picture, Collection<LinkId> links) {
        Map<LinkId, SeriesReport> reports = new TreeMap<>();
        for (LinkId link : links) {
            SeriesReport report = picture.analysis().links().get(link);
            if (report != null) {
                reports.put(link, report);
            }
        }
        return reports;
    }
}
