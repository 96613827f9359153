package io.gossamer.calls.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossamer.proto.CallReport;
import io.gossamer.topology.Latencies;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class WaitedTimeTest {
    private static final String GET = "*2\r\n$3\r\nGET\r\n$1\r\na\r\n";
    private static final String PAGE = "GET / HTTP/1.1\r\n\r\n";
    private static final String CHUNKED = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
    private static final String CHUNK = "1\r\nx\r\n";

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

    /** Its reply lacks two bytes. */
    private Flow largeResult(int bytes) {
        return network.flow().withOptions().open().ask(GET).after(100).reply("$" + bytes + "\r\n" + "x".repeat(bytes));
    }

    @ParameterizedTest
    @CsvSource({"10", "20000", "60000"})
    void aPauseWithinAResultIsAWait(int bytes) {
        largeResult(bytes).acknowledge().after(700).reply("\r\n");

        assertThat(waitedMillis()).isCloseTo(800, within(1.0));
    }

    @Test
    void aServerThatWaitsForItsReaderIsNotWaitedFor() {
        Flow flow = largeResult(60_000).after(10_000);
        assertThat(network.counts().hasWaits()).isFalse();
        assertThat(network.counts().hasWaits()).isFalse();
        flow.acknowledge().reply("\r\n");

        assertThat(network.counts().getWaitedMicros() / 1e3).isCloseTo(100, within(1.0));
    }

    @Test
    void aTimerThatFillsTheReadersWindowEndsNoWait() {
        largeResult(60_000)
                .acknowledge()
                .after(210)
                .reply("\r")
                .after(90)
                .acknowledge()
                .reply("\n");

        assertThat(waitedMillis()).isCloseTo(100, within(1.0));
    }

    @Test
    void aResultThatHangsWithinTheClientsWindowWaits() {
        largeResult(20_000);

        assertThat(network.counts().getWaiting(0).getOperation()).isEqualTo("GET");
    }

    @Test
    void aLargerOneWaitsOnceTheKernelSaysThatItsClientHasReadAll() {
        network.drained = true;
        Flow flow = largeResult(60_000);
        network.window();
        assertThat(network.counts().getWaiting(0).getMillis()).isEqualTo(4_000);

        flow.after(500).reply("\r\n");
        assertThat(network.counts().getWaitedMicros() / 1e3).isCloseTo(4_600, within(1.0));
    }

    @Test
    void aBodyWithOnePauseHasKeptItsClientWaiting() {
        network.flow()
                .open()
                .ask(PAGE)
                .reply(CHUNKED + CHUNK)
                .after(700)
                .reply(CHUNK)
                .reply("0\r\n\r\n");

        assertThat(waitedMillis()).isCloseTo(700, within(1.0));
    }

    @ParameterizedTest
    @CsvSource({"20", "700"})
    void streamsAndDownloadsGoAtTheirServersPace(int millis) {
        Flow stream = network.flow().open().ask(PAGE).reply(CHUNKED);
        Flow download = network.flow().open().ask(PAGE).reply("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n");
        for (int i = 0; i < 5; i++) {
            stream.after(millis).reply(CHUNK);
            download.reply("x");
        }
        stream.reply("0\r\n\r\n");

        assertThat(waitedMillis()).isLessThan(1);
    }

    @Test
    void aDownloadThatHangsWaitsButAQuietStreamDoesNot() {
        network.drained = true;
        network.flow().open().ask(PAGE).reply(CHUNKED).after(500).reply(CHUNK);
        network.flow().open().ask(PAGE).reply("HTTP/1.1 200 OK\r\nContent-Length: 90000\r\n\r\n" + "x".repeat(60_000));
        network.window();
        assertThat(network.counts().hasWaits()).isFalse();

        assertThat(Latencies.count(network.counts().getWaits())).isOne();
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
