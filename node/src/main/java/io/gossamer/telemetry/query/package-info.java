/** What queries of spans and logs share: the fan-out, memory budgets and routes. */
@NullMarked
package io.gossamer.telemetry.query;

import org.jspecify.annotations.NullMarked;
