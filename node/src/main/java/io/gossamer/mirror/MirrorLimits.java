package io.gossamer.mirror;

import java.time.Duration;

/** The fixed limits of copies. */
final class MirrorLimits {
    /** Running nodes for which one node holds a copy, so that its traffic does not grow with the mesh. */
    static final int ORIGINS_MAX = 3;

    /** Lost nodes whose last minutes one node keeps. */
    static final int ADOPTED_MAX = 256;

    /** Twice the margin of this node's own telemetry, so that copies give way before that is refused. */
    static final long FREE_MARGIN_BYTES = 256L << 20;

    /** Of an unpacked page. Feeds aim at much less, but one record can be large. */
    static final int PAGE_BYTES_MAX = 32 << 20;

    /** A copy stands in for its origin if it was up to date this long before the verdict, which itself takes some seconds. */
    static final Duration COVERING_LAG_MAX = Duration.ofSeconds(45);

    /** A longer lag is a problem in the status. */
    static final Duration REPORTED_LAG = Duration.ofMinutes(3);

    /** A node that refused a copy or did not answer is not asked again for this long. */
    static final Duration RETRY_AFTER = Duration.ofSeconds(20);

    /** How often a node whose partner shares its failure domain looks for a better one. */
    static final Duration REVIEW_PERIOD = Duration.ofMinutes(5);

    /** A node that leaves sends its last pages after it has said so. */
    static final Duration LAST_PAGES_WAIT = Duration.ofSeconds(3);

    /** After this long, nothing is reading or writing a copy any more. */
    static final Duration UNUSED_AFTER = Duration.ofMinutes(1);

    private MirrorLimits() {}
}
