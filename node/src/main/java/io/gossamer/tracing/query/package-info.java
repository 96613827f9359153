/** Queries over the telemetry of the whole mesh. The node that is asked reads every node's shard and merges the replies. */
@NullMarked
package io.gossamer.tracing.query;

import org.jspecify.annotations.NullMarked;
