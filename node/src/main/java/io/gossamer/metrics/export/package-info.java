/** Sends this node's samples to other stores by Prometheus' remote write. */
@NullMarked
package io.gossamer.metrics.export;

import org.jspecify.annotations.NullMarked;
