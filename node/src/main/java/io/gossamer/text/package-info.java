/** Parsing and escaping of text that comes from users and other programs. Depends on no other Gossamer package. */
@NullMarked
package io.gossamer.text;

import org.jspecify.annotations.NullMarked;
