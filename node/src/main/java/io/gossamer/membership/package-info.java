/** Runs gossip membership and looks up members. */
@NullMarked
package io.gossamer.membership;

import org.jspecify.annotations.NullMarked;
