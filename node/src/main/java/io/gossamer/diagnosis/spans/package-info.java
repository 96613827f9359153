/** The source that charges each bad request of a sample of traces to the place where its trouble began. Pure. */
@NullMarked
package io.gossamer.diagnosis.spans;

import org.jspecify.annotations.NullMarked;
