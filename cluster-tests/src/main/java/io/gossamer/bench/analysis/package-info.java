/** Benchmarks of change detection, forecasting and localisation, and the simulated faults that train the neural localiser. */
@NullMarked
package io.gossamer.bench.analysis;

import org.jspecify.annotations.NullMarked;
