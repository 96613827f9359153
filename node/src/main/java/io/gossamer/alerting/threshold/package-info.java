/** User-defined threshold rules on links and targets. */
@NullMarked
package io.gossamer.alerting.threshold;

import org.jspecify.annotations.NullMarked;
