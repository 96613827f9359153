/** The causes of one analysis, whether spans, hosts or calls show them, and how they are joined. It knows no source. Pure. */
@NullMarked
package io.gossamer.diagnosis.cause;

import org.jspecify.annotations.NullMarked;
