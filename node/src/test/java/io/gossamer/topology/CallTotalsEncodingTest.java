package io.gossamer.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class CallTotalsEncodingTest {
    @Test
    void theBytesHoldEveryField() throws Exception {
        CallTotals totals = new CallTotals();
        totals.addUnknown(3);
        totals.presumedWaits().add(7_000_000, 2);
        assertThat(CallCounts.parseFrom(totals.toByteString())).isEqualTo(totals.build());
        totals.numbers()
                .setProtocol("http")
                .setOpened(1)
                .setOneWay(2)
                .setSentBytes(1L << 40)
                .setReceivedBytes(4)
                .setOpen(5)
                .setUnacknowledged(6)
                .setPolling(7)
                .setTransactionMillis(4_000);
        totals.addSuccesses("GET /café", 300);
        totals.addFailures(CallFailures.Kind.ERROR, "503", "…", "GET /", 8);
        totals.addClosed(9_000, 2, true);
        totals.latency().add(10_000, 3);
        totals.addWait("GET /", 11_000);
        totals.addWaited(12_000);
        totals.addMessages(13, 14, 15);

        assertThat(totals.build().getAllFields())
                .hasSameSizeAs(CallCounts.getDescriptor().getFields());
        assertThat(CallCounts.parseFrom(totals.toByteString())).isEqualTo(totals.build());
    }
}
