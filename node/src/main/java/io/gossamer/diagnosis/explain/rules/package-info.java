/** The named rules that turn observations into findings, and the walk that follows them from a symptom. */
@NullMarked
package io.gossamer.diagnosis.explain.rules;

import org.jspecify.annotations.NullMarked;
