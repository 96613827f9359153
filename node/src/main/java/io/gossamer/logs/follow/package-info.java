/** Reads a host's journal, log files and syslog messages into the same store as applications' logs. */
@NullMarked
package io.gossamer.logs.follow;

import org.jspecify.annotations.NullMarked;
