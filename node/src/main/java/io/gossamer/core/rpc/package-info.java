/** The RPC registry, permissions, errors, and calls to other members. */
@NullMarked
package io.gossamer.core.rpc;

import org.jspecify.annotations.NullMarked;
