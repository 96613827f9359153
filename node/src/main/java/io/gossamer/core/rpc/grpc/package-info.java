/** The gRPC server. */
@NullMarked
package io.gossamer.core.rpc.grpc;

import org.jspecify.annotations.NullMarked;
