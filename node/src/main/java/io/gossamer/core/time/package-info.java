/** Time ranges of queries. */
@NullMarked
package io.gossamer.core.time;

import org.jspecify.annotations.NullMarked;
