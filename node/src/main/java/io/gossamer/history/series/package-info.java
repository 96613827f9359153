/** Selection, scanning and aggregation of link and target history across the mesh, in memory that does not grow with the range. */
@NullMarked
package io.gossamer.history.series;

import org.jspecify.annotations.NullMarked;
