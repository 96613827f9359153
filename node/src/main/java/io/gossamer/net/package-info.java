/** Outbound connections to servers outside the mesh: address fallback, proxies, TLS and HTTP. */
@NullMarked
package io.gossamer.net;

import org.jspecify.annotations.NullMarked;
