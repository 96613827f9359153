/** The event log, its subscribers, and topics between modules. */
@NullMarked
package io.gossamer.core.events;

import org.jspecify.annotations.NullMarked;
