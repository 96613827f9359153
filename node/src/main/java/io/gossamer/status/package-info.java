/** Status, health checks, node metrics and the event stream. */
@NullMarked
package io.gossamer.status;

import org.jspecify.annotations.NullMarked;
