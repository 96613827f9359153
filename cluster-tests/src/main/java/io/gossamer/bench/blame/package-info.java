/** Measures attribution: instrumented services in the lab, under network and application faults. */
@NullMarked
package io.gossamer.bench.blame;

import org.jspecify.annotations.NullMarked;
