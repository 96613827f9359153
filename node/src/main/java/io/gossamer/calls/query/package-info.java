/** Keeps the measured calls as series and as recent totals, and answers queries about them. */
@NullMarked
package io.gossamer.calls.query;

import org.jspecify.annotations.NullMarked;
