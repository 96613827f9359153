/** Log output and log levels. */
@NullMarked
package io.gossamer.logging;

import org.jspecify.annotations.NullMarked;
