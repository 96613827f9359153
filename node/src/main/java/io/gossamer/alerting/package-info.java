/** The module that evaluates rules and serves alerts and silences. */
@NullMarked
package io.gossamer.alerting;

import org.jspecify.annotations.NullMarked;
