/** What a daemon runs on: data directory, identity, clock, addresses and disk. */
@NullMarked
package io.gossamer.core.environment;

import org.jspecify.annotations.NullMarked;
