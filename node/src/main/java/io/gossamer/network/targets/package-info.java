/** The module that probes targets outside the mesh. */
@NullMarked
package io.gossamer.network.targets;

import org.jspecify.annotations.NullMarked;
