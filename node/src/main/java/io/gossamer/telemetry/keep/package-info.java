/** Retroactive sampling, pins, second copies, the trace directory and forwarding. All follow the store from saved positions. */
@NullMarked
package io.gossamer.telemetry.keep;

import org.jspecify.annotations.NullMarked;
