/** Prometheus' data model: labels, matchers, samples and native histograms, and the interface through which queries read them. */
@NullMarked
package io.gossamer.promql.model;

import org.jspecify.annotations.NullMarked;
