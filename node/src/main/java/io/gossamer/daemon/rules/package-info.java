/** Connects rule groups to the queries of spans and logs. */
@NullMarked
package io.gossamer.daemon.rules;

import org.jspecify.annotations.NullMarked;
