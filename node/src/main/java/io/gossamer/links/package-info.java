/** Measures links and answers queries about their current state. */
@NullMarked
package io.gossamer.links;

import org.jspecify.annotations.NullMarked;
