/** Measures the calls between programs from their packets. The daemon's part reads the observer's reports, and names callers and callees. */
@NullMarked
package io.gossamer.calls;

import org.jspecify.annotations.NullMarked;
