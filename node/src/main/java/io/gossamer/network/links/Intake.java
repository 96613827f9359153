package io.gossamer.network.links;

import io.gossamer.aggregate.AnalysisReports;
import io.gossamer.aggregate.CheckReports;
import io.gossamer.aggregate.StorageReports;
import io.gossamer.aggregate.TargetReports;
import io.gossamer.aggregate.link.LinkMatrix;
import io.gossamer.model.Tally;
import io.gossamer.network.links.relay.SummaryIntake;

/**
 * Where a voter puts what comes in: of links into the matrix, of targets outside the mesh, of suspected members and of data directories
 * into the reports.
 */
public record Intake(
        LinkMatrix matrix, TargetReports targets, CheckReports checks, StorageReports storage, AnalysisReports analysis)
        implements SummaryIntake {
    /** Reports begin empty; the matrix is shared with who reads it. */
    public static Intake of(LinkMatrix matrix, Tally tally) {
        return new Intake(
                matrix,
                new TargetReports(tally),
                new CheckReports(tally),
                new StorageReports(tally),
                new AnalysisReports(tally));
    }

    @Override
    public void accept(Delivery delivery, long receivedNanos, boolean replay) {
        matrix.accept(delivery.origin(), delivery.epoch(), delivery.summaries(), replay, receivedNanos);
        if (!replay) {
            delivery.healthy()
                    .ifPresent(healthy ->
                            matrix.acceptHealthy(delivery.origin(), delivery.epoch(), healthy, receivedNanos));
            delivery.arrivals().ifPresent(arrivals -> matrix.arrived(delivery.origin(), arrivals));
            // of these, too, only the newest is news; the histories have the rest
            targets.accept(delivery.origin(), delivery.targets(), receivedNanos);
            checks.accept(delivery.origin(), delivery.checks(), receivedNanos);
            analysis.accept(delivery.origin(), delivery.findings(), receivedNanos);
            delivery.storage().ifPresent(health -> storage.accept(delivery.origin(), health, receivedNanos));
        }
    }
}
