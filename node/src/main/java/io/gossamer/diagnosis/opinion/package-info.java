/** Asks a language model, if the user has configured one, which component an incident's measurements point to. */
@NullMarked
package io.gossamer.diagnosis.opinion;

import org.jspecify.annotations.NullMarked;
