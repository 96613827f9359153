/** The mesh-wide configuration: its RPCs, each node's copy of it, and how it is laid over the host's own. */
@NullMarked
package io.gossamer.daemon.config;

import org.jspecify.annotations.NullMarked;
