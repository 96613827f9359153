/** Words findings. Pure: each line states one finding, and adds no claim. */
@NullMarked
package io.gossamer.diagnosis.render;

import org.jspecify.annotations.NullMarked;
