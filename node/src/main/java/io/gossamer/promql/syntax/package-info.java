/** Parses PromQL and checks its types. */
@NullMarked
package io.gossamer.promql.syntax;

import org.jspecify.annotations.NullMarked;
