/** Status, health checks, node metrics and the event stream. */
@NullMarked
package io.gossamer.daemon.status;

import org.jspecify.annotations.NullMarked;
