/** Runs Raft, and changes the replicated state on request. */
@NullMarked
package io.gossamer.replication;

import org.jspecify.annotations.NullMarked;
