package io.gossamer.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.mute.SilenceRecords;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.Command;
import io.gossamer.proto.RetimeMutes;
import io.gossamer.proto.SilenceRecord;
import io.gossamer.proto.StateStamp;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MuteTimesTest {

    private static final long MINUTE_MILLIS = 60_000;
    private static final long MINUTE_NANOS = MINUTE_MILLIS * 1_000_000;
    private static final long NOON = 1_900_000_000_000L;
    private static final NodeId NODE = NodeId.of(new byte[NodeId.BYTES]);

    private final ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
    private long index;

    private static StateStamp at(long stateMinute, long wallMinute) {
        return StateStamp.newBuilder()
                .setBaseStateNanos(stateMinute * MINUTE_NANOS)
                .setWallUnixMillis(NOON + wallMinute * MINUTE_MILLIS)
                .build();
    }

    /** A silence from 12:30 to 13:00 by its author's clock, and a drain until 13:00. */
    private void mute(long authorsClockMinutes) {
        StateStamp stamp = at(10, authorsClockMinutes);
        state.apply(
                ++index,
                Commands.addSilence(
                                stamp,
                                SilenceRecord.newBuilder()
                                        .setId("s")
                                        .putMatchers("node", "a")
                                        .setDelayNanos(30 * MINUTE_NANOS)
                                        .setForNanos(60 * MINUTE_NANOS)
                                        .build())
                        .toByteArray());
        state.apply(
                ++index, Commands.drain(stamp, NODE, 60 * MINUTE_NANOS, "me").toByteArray());
    }

    private void retime(long stateMinute, long wallMinute, long runningSinceMinute) {
        RetimeMutes.Builder retime = RetimeMutes.newBuilder()
                .setAgreedUnixMillis(NOON + wallMinute * MINUTE_MILLIS)
                .setRunningSinceStateNanos(runningSinceMinute * MINUTE_NANOS);
        state.apply(
                ++index,
                Command.newBuilder()
                        .setStamp(at(stateMinute, wallMinute))
                        .setRetimeMutes(retime)
                        .build()
                        .toByteArray());
    }

    private boolean isSilenced(long stateMinute) {
        return SilenceRecords.isActive(state.view().silences().get("s"), stateMinute * MINUTE_NANOS);
    }

    @ParameterizedTest
    @CsvSource({"20,false,true", "45,true,true", "61,false,false", "100000,false,false", "-500,false,true"})
    void afterAnOutageTheStatedTimesHold(long wallMinute, boolean silenced, boolean drained) {
        mute(0);

        retime(11, wallMinute, 11);
        retime(11, wallMinute, 11);

        assertThat(isSilenced(11)).isEqualTo(silenced);
        assertThat(state.view().isDrained(NODE, 11 * MINUTE_NANOS)).isEqualTo(drained);
        assertThat(isSilenced(70)).isFalse();
        assertThat(state.view().silences().get("s").getEndsAt().getWallUnixMillis())
                .isEqualTo(NOON + 60 * MINUTE_MILLIS);
    }

    @Test
    void anAuthorsWrongClockDoesNotShortenASilence() {
        mute(-120);

        retime(10, 0, 5);
        retime(11, 45, 11);

        assertThat(isSilenced(25)).isTrue();
        assertThat(isSilenced(26)).isFalse();
    }

    @Test
    void oneSteppedClockIsOutvoted() {
        assertThat(MuteTimes.agreed(List.of(NOON + 600 * MINUTE_MILLIS, NOON + 5, NOON), 3))
                .hasValue(NOON);
        assertThat(MuteTimes.agreed(List.of(0L, NOON + 5, NOON), 3)).hasValue(NOON);
        assertThat(MuteTimes.agreed(List.of(NOON + 600 * MINUTE_MILLIS, NOON), 3))
                .isEmpty();
        assertThat(MuteTimes.agreed(List.of(NOON, NOON), 5)).isEmpty();
    }
}
