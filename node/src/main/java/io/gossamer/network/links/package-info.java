/** Measures links and answers queries about their current state. */
@NullMarked
package io.gossamer.network.links;

import org.jspecify.annotations.NullMarked;
