/** What a daemon runs on: data directory, identity, clock, addresses and disk. */
@NullMarked
package io.gossamer.environment;

import org.jspecify.annotations.NullMarked;
