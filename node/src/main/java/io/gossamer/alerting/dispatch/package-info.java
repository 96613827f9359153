/** Turns the outbox records of routed receivers into grouped, rate-limited messages and commits their outcomes. */
@NullMarked
package io.gossamer.alerting.dispatch;

import org.jspecify.annotations.NullMarked;
