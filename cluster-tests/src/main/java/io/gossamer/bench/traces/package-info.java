/** Benchmarks and soak tests of trace ingest and storage. */
@NullMarked
package io.gossamer.bench.traces;

import org.jspecify.annotations.NullMarked;
