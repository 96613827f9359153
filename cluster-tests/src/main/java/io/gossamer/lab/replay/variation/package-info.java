/** Changes to a recording that must not change the cause which its pages name, and the score of their replays. */
@NullMarked
package io.gossamer.lab.replay.variation;

import org.jspecify.annotations.NullMarked;
