/** Turns the outbox records of routed receivers into grouped, rate-limited messages and commits their outcomes. */
@NullMarked
package io.gossamer.notify.dispatch;

import org.jspecify.annotations.NullMarked;
