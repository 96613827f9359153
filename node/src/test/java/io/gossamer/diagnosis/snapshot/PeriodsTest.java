package io.gossamer.diagnosis.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.BriefingRequest;
import io.gossamer.proto.Incident;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeriodsTest {
    private static final BriefingRequest NOW = BriefingRequest.getDefaultInstance();

    private static long millis(String clock) {
        return Instant.parse("2030-01-31T" + clock + "Z").toEpochMilli();
    }

    private static Timestamp at(String clock) {
        return Timestamps.fromMillis(millis(clock));
    }

    private static TimeRange range(String from, String to) {
        return TimeRange.ofMillis(millis(from), millis(to));
    }

    private static Incident.Builder since(String onset) {
        return Incident.newBuilder().setOnset(at(onset));
    }

    private static Periods periods(BriefingRequest request, Incident.Builder... incidents) {
        return Periods.of(
                request,
                List.of(incidents).stream().map(Incident.Builder::build).toList(),
                millis("12:00:34"));
    }

    @Test
    void theLastMinuteIsComparedWithTheTimeThatEndsAMinuteEarlier() {
        assertThat(periods(NOW))
                .isEqualTo(new Periods(range("11:59:30", "12:00:34"), range("11:13:00", "11:58:00"), true));
    }

    @Test
    void anOlderRangeIsWidenedToMinutes() {
        Periods periods = periods(
                NOW.toBuilder().setStart(at("11:30:20")).setEnd(at("11:31:10")).build());

        assertThat(periods).isEqualTo(new Periods(range("11:30:00", "11:32:00"), range("10:44:00", "11:29:00"), false));
    }

    @Test
    void theUsualTimeHoldsNoIncident() {
        Periods periods = periods(
                NOW,
                since("11:50:10"),
                since("11:40:30").setResolvedAt(at("11:47:00")),
                since("11:10:00").setResolvedAt(at("11:20:30")),
                since("02:00:00"));

        assertThat(periods.usual()).isEqualTo(range("11:21:00", "11:40:00"));
    }

    @Test
    void aChosenUsualTimeMayNotOverlapTheRange() {
        assertThat(periods(NOW.toBuilder().setBaselineStart(at("11:49:30")).build())
                        .usual())
                .isEqualTo(range("11:50:00", "11:59:00"));
        assertThatThrownBy(() ->
                        periods(NOW.toBuilder().setBaselineEnd(at("12:00:10")).build()))
                .hasMessageContaining("overlaps");
    }
}
