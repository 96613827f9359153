/** Converts the files of Prometheus and Alertmanager into a mesh-wide configuration. */
@NullMarked
package io.gossamer.cli.convert;

import org.jspecify.annotations.NullMarked;
