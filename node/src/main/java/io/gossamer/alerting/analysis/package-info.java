/** Analysis on the measuring node, and the API that presents it. */
@NullMarked
package io.gossamer.alerting.analysis;

import org.jspecify.annotations.NullMarked;
