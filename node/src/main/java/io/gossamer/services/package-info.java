/** Detects failing, slow and absent requests, and names the services that a network alert affects. Nodes count locally and the leader decides. */
@NullMarked
package io.gossamer.services;

import org.jspecify.annotations.NullMarked;
