/** The part of Go's template language that the labels and annotations of Prometheus' rules use. */
@NullMarked
package io.gossamer.promql.template;

import org.jspecify.annotations.NullMarked;
