/** The observer: a process of its own, which alone reads packets. It takes no requests. */
@NullMarked
package io.gossamer.calls.observer;

import org.jspecify.annotations.NullMarked;
