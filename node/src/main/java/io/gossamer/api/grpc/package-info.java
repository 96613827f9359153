/** The gRPC server. */
@NullMarked
package io.gossamer.api.grpc;

import org.jspecify.annotations.NullMarked;
