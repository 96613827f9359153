/** Follows abnormal calls from a victim to their end. Pure: it knows no product, platform or wording. */
@NullMarked
package io.gossamer.diagnosis.locate;

import org.jspecify.annotations.NullMarked;
