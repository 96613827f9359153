/** Analysis on the measuring node, and the API that presents it. */
@NullMarked
package io.gossamer.analysis;

import org.jspecify.annotations.NullMarked;
