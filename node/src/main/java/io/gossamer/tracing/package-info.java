/** Distributed tracing: applications send telemetry to the local node, and any node answers queries about it. */
@NullMarked
package io.gossamer.tracing;

import org.jspecify.annotations.NullMarked;
