/** The RPC registry, permissions, errors, and calls to other members. */
@NullMarked
package io.gossamer.api;

import org.jspecify.annotations.NullMarked;
