/** What other monitoring systems read from the mesh: Prometheus series, service discovery and the RFC 8345 topology. */
@NullMarked
package io.gossamer.daemon.exporters;

import org.jspecify.annotations.NullMarked;
