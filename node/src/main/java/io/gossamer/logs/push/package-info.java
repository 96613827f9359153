/** Decodes the requests of Loki's push API. */
@NullMarked
package io.gossamer.logs.push;

import org.jspecify.annotations.NullMarked;
