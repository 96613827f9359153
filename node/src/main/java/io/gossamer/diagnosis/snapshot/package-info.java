/** Reads the figures of a range and the usual ones through the mesh's own queries. */
@NullMarked
package io.gossamer.diagnosis.snapshot;

import org.jspecify.annotations.NullMarked;
