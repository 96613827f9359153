/** Decides which outages are one incident, and when trouble is a new one. Pure: it reads no text, silence or notification, and all its state is replicated. */
@NullMarked
package io.gossamer.diagnosis.track;

import org.jspecify.annotations.NullMarked;
