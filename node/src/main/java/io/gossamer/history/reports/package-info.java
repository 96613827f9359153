/** Availability reports and bulk export, on request and on a schedule. */
@NullMarked
package io.gossamer.history.reports;

import org.jspecify.annotations.NullMarked;
