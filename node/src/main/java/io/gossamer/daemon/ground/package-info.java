/** The exception that a failed daemon start throws. */
@NullMarked
package io.gossamer.daemon.ground;

import org.jspecify.annotations.NullMarked;
