/** Outbound connections to servers outside the mesh: address fallback, proxies, TLS and HTTP. */
@NullMarked
package io.gossamer.core.outbound;

import org.jspecify.annotations.NullMarked;
