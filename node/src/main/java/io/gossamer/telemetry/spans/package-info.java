/** The parent-child structure of one trace, and what follows from it: the critical path and calls between services. */
@NullMarked
package io.gossamer.telemetry.spans;

import org.jspecify.annotations.NullMarked;
