/** User-defined threshold rules on links and targets. */
@NullMarked
package io.gossamer.alert.threshold;

import org.jspecify.annotations.NullMarked;
