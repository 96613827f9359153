/** Renders messages with Mustache templates, escaped and sized for their channel. */
@NullMarked
package io.gossamer.notify.template;

import org.jspecify.annotations.NullMarked;
