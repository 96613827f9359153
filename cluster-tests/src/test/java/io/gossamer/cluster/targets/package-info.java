/** Target probes against real servers, compared with curl. */
package io.gossamer.cluster.targets;
