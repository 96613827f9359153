package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.time.TimeRange;
import io.gossamer.diagnosis.sample.Period;
import java.util.List;
import org.junit.jupiter.api.Test;

class BaselinesTest {
    private static TimeRange minutes(long from, long to) {
        return new TimeRange(from * TimeRange.MINUTE_NANOS, to * TimeRange.MINUTE_NANOS);
    }

    private static List<TimeRange> before(long minute, List<TimeRange> withSpans, TimeRange... troubled) {
        return Baselines.before(minute * TimeRange.MINUTE_NANOS, new Period(withSpans), List.of(troubled))
                .ranges();
    }

    @Test
    void skipsSilenceAndEarlierIncidents() {
        assertThat(before(500, List.of(minutes(0, 100), minutes(480, 510)), minutes(485, 495)))
                .containsExactly(minutes(80, 100), minutes(480, 485), minutes(495, 500));
    }

    @Test
    void reachesBackBeforeALongIncident() {
        assertThat(before(500, List.of(minutes(0, 510)), minutes(100, 999))).containsExactly(minutes(70, 100));
    }

    @Test
    void anAlertThatHasAlwaysFiredIsTheNormalState() {
        assertThat(before(500, List.of(minutes(100, 510)), minutes(0, 999), minutes(490, 999)))
                .containsExactly(minutes(460, 490));
    }
}
