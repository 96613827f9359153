package io.gossamer.services;

import io.gossamer.model.NodeId;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.proto.ServiceHealthReport.Requests;
import java.util.List;

/**
 * One node's counts for one service, as the leader holds them.
 *
 * @param ageMillis since the report arrived
 * @param stepMillis of the node's series
 */
record NodeRequests(NodeId node, Requests requests, long ageMillis, long stepMillis) {
    long idleMillis() {
        return requests.getIdleMillis() + ageMillis;
    }

    ServiceHealthReport.Share share(Defect defect) {
        return switch (defect) {
            case FAILED -> requests.getFailures();
            case SLOW -> requests.getSlowness();
            case STALLED -> requests.getStalls();
        };
    }

    /** A node sends no share of a defect that it has not seen lately, but only its usual counts. */
    ShareEvidence.Usual usual(Defect defect) {
        ServiceHealthReport.Share share = share(defect);
        if (share.getDispersion() >= 1) {
            return new ShareEvidence.Usual(
                    share.getUsualCount(), share.getUsualBad(), share.getDispersion(), share.getBurstSeconds());
        }
        return new ShareEvidence.Usual(
                defect == Defect.SLOW ? 0 : requests.getUsualCount(),
                switch (defect) {
                    case FAILED -> requests.getUsualFailed();
                    case SLOW -> 0;
                    case STALLED -> requests.getUsualStalled();
                },
                1,
                0);
    }

    /** Adds a series of slots. A node that sends none is taken to have been as it is in its window, with {@code total} requests. */
    void addSlotsTo(double[] sums, List<Integer> series, long total) {
        for (int slot = 0; slot < sums.length; slot++) {
            if (requests.getCountSlotsCount() == 0) {
                sums[slot] += (double) total * SymptomLimits.STEPS_PER_SLOT / SymptomLimits.WINDOW_STEPS;
            } else if (slot < series.size()) {
                sums[slot] += Integer.toUnsignedLong(series.get(slot));
            }
        }
    }

    /** Adds a series to the leader's steps, newest first. */
    void addTo(double[] sums, long leaderStepMillis, List<Integer> series) {
        for (int i = 0; i < series.size(); i++) {
            long step = (ageMillis + i * stepMillis) / leaderStepMillis;
            if (step < sums.length) {
                sums[(int) step] += Integer.toUnsignedLong(series.get(i));
            }
        }
    }
}
