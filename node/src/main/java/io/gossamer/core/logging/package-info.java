/** Log output and log levels. */
@NullMarked
package io.gossamer.core.logging;

import org.jspecify.annotations.NullMarked;
