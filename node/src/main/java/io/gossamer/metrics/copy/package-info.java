/** Copies this node's series to its partner, and reads the copies of missing nodes. */
@NullMarked
package io.gossamer.metrics.copy;

import org.jspecify.annotations.NullMarked;
