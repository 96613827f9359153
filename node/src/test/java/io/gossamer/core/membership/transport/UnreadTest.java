package io.gossamer.core.membership.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnreadTest {
    private static final long SECOND = 1_000_000_000L;
    private static final InetSocketAddress SOURCE = new InetSocketAddress(7401);

    private final Unread unread = new Unread();

    private void add(int datagrams) {
        for (int i = 0; i < datagrams; i++) {
            unread.add(SOURCE, new byte[] {(byte) i});
        }
    }

    private List<Integer> rest() {
        List<Integer> rest = new ArrayList<>();
        for (Unread.Datagram next = unread.poll(); next != null; next = unread.poll()) {
            rest.add((int) next.bytes[0]);
        }
        return rest;
    }

    @Test
    void nothingIsDroppedThatCameWithinASecond() {
        unread.emptied(5 * SECOND);
        add(100);
        assertThat(unread.dropStale(6 * SECOND)).isZero();
        assertThat(rest()).hasSize(100).startsWith(0, 1, 2);
    }

    @Test
    void ofWhatPiledUpLongerTheLatestSecondIsKept() {
        unread.emptied(0);
        add(120);
        assertThat(unread.dropStale(2 * SECOND)).isEqualTo(60);
        assertThat(rest()).hasSize(60).startsWith(60, 61).endsWith(119);
    }

    @Test
    void aFewAreKeptHoweverLate() {
        unread.emptied(0);
        add(100);
        assertThat(unread.dropStale(3_600 * SECOND)).isEqualTo(100 - Unread.KEPT_MIN);
        add(3);
        assertThat(unread.dropStale(7_200 * SECOND)).isEqualTo(3);
        assertThat(rest()).hasSize(Unread.KEPT_MIN).endsWith(0, 1, 2);
    }

    @Test
    void itIsFullBeforeTheSocketIsEmptyInAFlood() {
        add(Unread.DATAGRAMS_MAX - 1);
        assertThat(unread.isFull()).isFalse();
        add(1);
        assertThat(unread.isFull()).isTrue();
    }
}
