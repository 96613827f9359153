/** Serves trace queries over gRPC, JSON and the Zipkin v2 API, and connects them to the mesh. */
@NullMarked
package io.gossamer.tracing.api;

import org.jspecify.annotations.NullMarked;
