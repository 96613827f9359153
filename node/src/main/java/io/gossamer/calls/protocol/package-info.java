/** Recognisers, which add the status and the reason to the turns of a connection. Strangers write what they read. */
@NullMarked
package io.gossamer.calls.protocol;

import org.jspecify.annotations.NullMarked;
