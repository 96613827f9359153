/** {@code cluster-tests/bench release}: runs the headline benchmarks, and writes their figures to the manual. */
@NullMarked
package io.gossamer.bench.release;

import org.jspecify.annotations.NullMarked;
