/** Route tracing and additional checks of suspected members. */
@NullMarked
package io.gossamer.paths;

import org.jspecify.annotations.NullMarked;
