package io.gossamer.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CapabilityTest {
    @Test
    void noBitHasTwoMeanings() {
        assertThat(Stream.concat(
                        Stream.of(Capability.values()).map(Capability::mask),
                        Stream.of(NodeTrait.values()).map(NodeTrait::mask)))
                .doesNotHaveDuplicates();
    }

    @Test
    void thePreviousReleaseFindsEveryBitThatItLooksFor() {
        assertThat(Capability.all() & 0x3fffff).isEqualTo(0x27ffff);
    }
}
