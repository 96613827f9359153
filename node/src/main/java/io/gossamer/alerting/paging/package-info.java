/** The one decision on whether a receiver is sent an alert. Detectors state facts, and incidents state relations. Pure. */
@NullMarked
package io.gossamer.alerting.paging;

import org.jspecify.annotations.NullMarked;
