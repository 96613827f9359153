/** Whether daemons that run for hours under churn keep their size. */
@NullMarked
package io.gossamer.bench.life;

import org.jspecify.annotations.NullMarked;
