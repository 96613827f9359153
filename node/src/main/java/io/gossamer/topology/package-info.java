/** What exists, what depends on what, and what was observed about it. Sources write this model, and the ranking of causes reads it. Pure. */
@NullMarked
package io.gossamer.topology;

import org.jspecify.annotations.NullMarked;
