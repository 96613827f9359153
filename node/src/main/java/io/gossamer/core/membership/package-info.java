/** Runs gossip membership and looks up members. */
@NullMarked
package io.gossamer.core.membership;

import org.jspecify.annotations.NullMarked;
