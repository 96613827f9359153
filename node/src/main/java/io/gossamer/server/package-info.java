/** Builds and binds the gRPC and HTTP servers. */
@NullMarked
package io.gossamer.server;

import org.jspecify.annotations.NullMarked;
