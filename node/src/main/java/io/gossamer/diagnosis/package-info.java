/** Root-cause analysis across applications, hosts and the network, and the alerts and incidents that follow from it. */
@NullMarked
package io.gossamer.diagnosis;

import org.jspecify.annotations.NullMarked;
