/** Decides which receivers get an alert, in which group and when, with the semantics of Alertmanager's routing tree. */
@NullMarked
package io.gossamer.alerting.route;

import org.jspecify.annotations.NullMarked;
