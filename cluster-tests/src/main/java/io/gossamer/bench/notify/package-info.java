/** Benchmarks of notification delivery, and the fixtures that they share with tests. */
@NullMarked
package io.gossamer.bench.notify;

import org.jspecify.annotations.NullMarked;
