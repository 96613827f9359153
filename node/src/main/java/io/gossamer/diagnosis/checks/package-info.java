/** Compares each call, log pattern and component of a snapshot with its own past. Pure: it knows no alert, cause or wording. */
@NullMarked
package io.gossamer.diagnosis.checks;

import org.jspecify.annotations.NullMarked;
