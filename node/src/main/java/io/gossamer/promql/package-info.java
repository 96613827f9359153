/** Evaluates PromQL, on one source or split over the nodes of a mesh. */
@NullMarked
package io.gossamer.promql;

import org.jspecify.annotations.NullMarked;
