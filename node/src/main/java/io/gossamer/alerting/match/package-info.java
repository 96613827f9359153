/** Label matchers in Alertmanager's syntax, shared by silences, routes and threshold rules. */
@NullMarked
package io.gossamer.alerting.match;

import org.jspecify.annotations.NullMarked;
