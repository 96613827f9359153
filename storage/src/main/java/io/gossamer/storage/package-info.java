/**
 * All that this host keeps on its disk: the history of its links, the spool of summaries that wait for a voter, and recent events,
 * with the thread that looks after them. It is local and can be lost without harm to the mesh, so damage is salvaged, never fatal.
 */
package io.gossamer.storage;
