package io.gossamer.calls.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossamer.proto.CallReport;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class WaitedTimeTest {
    private final Network network = new Network();

    private double waitedMillis() {
        return network.window().getRowsList().stream()
                .map(CallReport.Row::getCounts)
                .mapToDouble(counts -> counts.getWaitedMicros() / 1e3)
                .sum();
    }

    @ParameterizedTest
    @CsvSource({"*1;$4;PING;, +PONG;", "get key;, END;", "hello, welcome"})
    void aLongCallCountsInEachWindowThatItSpans(String request, String reply) {
        Flow flow = network.flow().open().ask(request.replace(";", "\r\n"));

        assertThat(waitedMillis()).isCloseTo(2_000, within(1.0));
        assertThat(waitedMillis()).isCloseTo(2_000, within(1.0));
        flow.after(300).reply(reply.replace(";", "\r\n"));
        assertThat(waitedMillis()).isCloseTo(300, within(1.0));
        assertThat(waitedMillis()).isZero();
    }

    @Test
    void connectionsAddUpButAPipelineCountsOnce() {
        Flow first = network.flow().open().ask("*1\r\n$4\r\nPING\r\n".repeat(10));
        Flow second = network.flow().open().ask("get key\r\n".repeat(10));
        first.after(100).reply("+PONG\r\n".repeat(10));
        second.reply("END\r\n".repeat(10));

        assertThat(waitedMillis()).isCloseTo(200, within(1.0));
    }

    @Test
    void aBlockingReadIsNoWait() {
        network.flow().open().ask("*3\r\n$5\r\nBLPOP\r\n$1\r\nq\r\n$1\r\n0\r\n");

        assertThat(waitedMillis()).isLessThan(1);
    }

    @Test
    void aConnectWithoutAnAnswerIsOne() {
        Flow flow = network.flow().syn().after(1_000);
        flow.clientNext--;
        flow.syn();
        assertThat(waitedMillis()).isCloseTo(3_000, within(1.0));

        flow.after(100).send(false, Packet.SYN | Packet.ACK, "", 0);
        assertThat(waitedMillis()).isCloseTo(100, within(1.0));
    }
}
