/** The sources of observations other than spans. Each turns one kind of data into facts of the topology. */
@NullMarked
package io.gossamer.diagnosis.source;

import org.jspecify.annotations.NullMarked;
