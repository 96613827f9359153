/** Turns outbox records into grouped, rate-limited messages and commits their outcomes. */
@NullMarked
package io.gossamer.alerting.dispatch;

import org.jspecify.annotations.NullMarked;
