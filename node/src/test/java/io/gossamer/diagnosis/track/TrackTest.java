package io.gossamer.diagnosis.track;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.diagnosis.track.Outage.Health;
import io.gossamer.proto.Episode;
import io.gossamer.proto.TrackedCause;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrackTest {
    private static final long SECOND = 1_000_000_000L;
    private static final TrackedCause LINK = cause("link").addTrail("shop").build();
    private static final TrackedCause SHOP = cause("shop").build();

    private Map<String, Episode> episodes = Map.of();

    private static TrackedCause.Builder cause(String name) {
        return TrackedCause.newBuilder().setCulprit(name).setName(name).setKind("traced");
    }

    private Outage outage(String id, int onsetSeconds, TrackedCause cause, String suspects) {
        long onset = onsetSeconds * SECOND;
        return new Outage(
                id,
                "shop",
                Outage.Role.SITE,
                Optional.ofNullable(episodes.get(id)),
                true,
                1,
                false,
                new Outage.Measurement(Health.FAILING, onset, 0, 1),
                new Outage.Analysis(
                        true,
                        Optional.of(new Diagnosis(cause, onset, 5 * SECOND, false, true)),
                        false,
                        Set.of(suspects.split(" ")),
                        false),
                Set.of(),
                new Outage.Timing(0, TrackLimits.RECOVERY_NANOS, 60 * SECOND));
    }

    @ParameterizedTest
    @CsvSource({"120, shop, 2", "120, shop link, 1", "105, shop, 1"})
    void aSiteThatIsSlowedByALinkAndLaterFailsByItselfHasTwoIncidents(int onset, String suspects, int incidents) {
        episodes = Track.step(List.of(outage("slow", 100, LINK, "link")), 110 * SECOND, 0)
                .episodes();
        episodes = Track.step(
                        List.of(outage("slow", 100, LINK, "link"), outage("errors", onset, SHOP, suspects)),
                        130 * SECOND,
                        0)
                .episodes();

        assertThat(Stream.of("slow", "errors")
                        .map(id -> episodes.get(id).getIncident().getKey())
                        .distinct())
                .hasSize(incidents)
                .doesNotContain("");
    }
}
