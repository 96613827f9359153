/** The names of attributes that one collector writes and another reads. */
@NullMarked
package io.gossamer.telemetry.attributes;

import org.jspecify.annotations.NullMarked;
