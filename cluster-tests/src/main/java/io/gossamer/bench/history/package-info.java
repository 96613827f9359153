/** The history benchmark, and the generated data and Prometheus process that it shares with the tests. */
@NullMarked
package io.gossamer.bench.history;

import org.jspecify.annotations.NullMarked;
