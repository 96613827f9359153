/** Keeps a copy of this node's data on a partner, and answers from the copies of nodes that are missing. */
@NullMarked
package io.gossamer.mirror;

import org.jspecify.annotations.NullMarked;
