/** The log of deploys and other changes, which several collectors write. */
@NullMarked
package io.gossamer.history.changes;

import org.jspecify.annotations.NullMarked;
