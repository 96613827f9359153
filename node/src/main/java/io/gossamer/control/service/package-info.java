/** Runs Raft, and changes the replicated state on request. */
@NullMarked
package io.gossamer.control.service;

import org.jspecify.annotations.NullMarked;
