/** Route tracing and additional checks of suspected members. */
@NullMarked
package io.gossamer.network.paths;

import org.jspecify.annotations.NullMarked;
