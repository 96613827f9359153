/** Stored measurements and queries about the past. */
@NullMarked
package io.gossamer.history;

import org.jspecify.annotations.NullMarked;
