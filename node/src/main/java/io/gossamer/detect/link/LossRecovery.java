package io.gossamer.detect.link;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.model.LinkId;
import java.util.Collection;
import java.util.stream.Stream;

/** Recognises that loss has stopped while older windows in the pool still show it. */
public final class LossRecovery {
    /** The newer half of the pool may hold one in this many losses, which allows for background loss. */
    private static final int RESIDUAL_SHARE = 20;

    private LossRecovery() {}

    /** For how long these paths have been free of their earlier loss; 0 if they are not, or if that is unknown. */
    public static long nanos(MeshPicture picture, Collection<LinkId> paths) {
        long sent = 0;
        long lost = 0;
        long recentSent = 0;
        long recentLost = 0;
        long millis = Integer.MAX_VALUE;
        for (LinkEvidence evidence : paths.stream()
                .flatMap(link -> Stream.of(link, link.reversed()))
                .distinct()
                .flatMap(link -> picture.evidence(link).stream())
                .toList()) {
            LinkEvidence.Pooled pooled = evidence.pooled();
            if (pooled.sent() > 0) {
                sent += pooled.sent();
                lost += pooled.lost();
                recentSent += pooled.recent().sent();
                recentLost += pooled.recent().lost();
                millis = Math.min(millis, pooled.recent().millis());
            }
        }
        return lost > 0 && 3 * recentSent >= sent && RESIDUAL_SHARE * recentLost <= lost ? millis * 1_000_000 : 0;
    }
}
