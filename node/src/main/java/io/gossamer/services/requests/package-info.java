/** Reads the lines of access logs as requests. */
@NullMarked
package io.gossamer.services.requests;

import org.jspecify.annotations.NullMarked;
