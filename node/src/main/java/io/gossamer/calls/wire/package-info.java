/** Turns packets into counts of connections and calls, for any protocol. Time is an argument, and nothing here does I/O. */
@NullMarked
package io.gossamer.calls.wire;

import org.jspecify.annotations.NullMarked;
