/** Long-term history in a database of its own: rollups, replicas of other nodes' links, events, incidents, retention and backup. */
@NullMarked
package io.gossamer.storage.archive;

import org.jspecify.annotations.NullMarked;
