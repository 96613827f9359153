/** Encoding helpers that the modules share. They are not part of the supported API. */
@NullMarked
package io.gossamer.wire.internal;

import org.jspecify.annotations.NullMarked;
