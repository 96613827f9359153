/** The module that probes targets outside the mesh. */
@NullMarked
package io.gossamer.blackbox;

import org.jspecify.annotations.NullMarked;
