package io.gossamer.core.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LimitsTest {
    @Test
    void aLimitIsNamedWithItsSettingUntilNothingHasBeenDroppedForAWhile() {
        Limits limits = new Limits();
        AtomicLong refused = new AtomicLong();
        limits.watch("64 connections", "connections refused", "raise some.key", refused::get);
        long shownNanos = Limits.SHOWN_FOR.toNanos();
        assertThat(limits.reached(0)).isEmpty();

        refused.set(1_200);
        assertThat(limits.reached(1))
                .containsExactly("Limit of 64 connections reached: 1,200 connections refused; raise some.key");
        assertThat(limits.reached(shownNanos)).hasSize(1);
        assertThat(limits.reached(shownNanos + 2)).isEmpty();

        refused.addAndGet(3);
        assertThat(limits.reached(shownNanos + 3)).singleElement().asString().contains(": 3 connections");
    }
}
