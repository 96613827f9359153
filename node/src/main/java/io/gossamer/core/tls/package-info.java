/** Certificates, keys and trust decisions shared by the API servers, Raft and the CLI. */
@NullMarked
package io.gossamer.core.tls;

import org.jspecify.annotations.NullMarked;
