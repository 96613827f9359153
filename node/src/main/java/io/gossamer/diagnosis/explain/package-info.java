/** Ranks and phrases causes from the topology and its observations. It knows no source. Pure. */
@NullMarked
package io.gossamer.diagnosis.explain;

import org.jspecify.annotations.NullMarked;
