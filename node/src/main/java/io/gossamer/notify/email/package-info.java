/** The {@code email} receiver. */
@NullMarked
package io.gossamer.notify.email;

import org.jspecify.annotations.NullMarked;
