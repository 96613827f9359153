/** Availability reports and bulk export, on request and on a schedule. */
@NullMarked
package io.gossamer.reports;

import org.jspecify.annotations.NullMarked;
