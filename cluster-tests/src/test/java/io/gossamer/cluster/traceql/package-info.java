/** TraceQL against a brute-force evaluator, release 0.2.0 and Grafana's grammar. */
@NullMarked
package io.gossamer.cluster.traceql;

import org.jspecify.annotations.NullMarked;
