/** What all receiver types share: their settings, their worker thread and their transports. */
@NullMarked
package io.gossamer.notify.receiver;

import org.jspecify.annotations.NullMarked;
