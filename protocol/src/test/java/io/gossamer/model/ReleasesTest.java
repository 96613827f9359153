package io.gossamer.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class ReleasesTest {
    @ParameterizedTest
    @CsvSource({
        "0.6.0, 0.8.0, true",
        "0.1.0-SNAPSHOT, 0.8.0, true",
        "0.7.0, 0.8.0, false",
        "0.7.3, 0.8.0-SNAPSHOT, false",
        "0.10.0, 0.8.0, false",
        "0.8.0, 0.10.0, true",
        "0.9.0, 0.10.0, false",
        "unknown, 0.8.0, false",
        "0.6.0, unknown, false"
    })
    void onlyAReleaseBeforeThePreviousOneIsTooOld(String version, String own, boolean tooOld) {
        assertThat(Releases.isTooOld(version, own)).isEqualTo(tooOld);
    }
}
