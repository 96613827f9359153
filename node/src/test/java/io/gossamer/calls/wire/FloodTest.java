package io.gossamer.calls.wire;

import static io.gossamer.calls.wire.Network.end;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FloodTest {
    private final Network network = new Network();
    private final Random random = new Random(Integer.getInteger("seed.first", 1));

    private static Endpoint near(int number, int port) {
        return new Endpoint(HostAddress.ofInet(0x0a10_0000 + number), port);
    }

    private Endpoint stranger() {
        return new Endpoint(new HostAddress(0x2001_0db8_0000_0000L, random.nextLong()), 40_000);
    }

    private String letters(int length) {
        StringBuilder letters = new StringBuilder();
        random.ints(length, 'a', 'z' + 1).forEach(letters::appendCodePoint);
        return letters.toString();
    }

    private static int succeeded(CallReport report) {
        return report.getRowsList().stream()
                .mapToInt(row -> row.getCounts().getSucceeded())
                .sum();
    }

    @Test
    void aFloodOfConnectsLeavesRoomForCalls() {
        for (int i = 0; i < 30_000; i++) {
            network.flow(stranger(), end("fd00::1", 443)).syn();
        }
        network.flow().open().ask("question").reply("answer");

        CallReport report = network.window();
        assertThat(succeeded(report)).isEqualTo(1);
        assertThat(report.getUntracked()).isGreaterThanOrEqualTo(30_000 - WireLimits.SILENT_CONNECTIONS_MAX);
        assertThat(report.getIncomplete()).isFalse();
    }

    @Test
    void aPortScanLeavesRoomForCalls() {
        for (int port = 1; port < 4_000; port++) {
            network.flow(near(1, 40_000), end("10.0.0.1", port)).syn().serverResets();
        }
        network.flow().open().ask("question").reply("answer");

        CallReport report = network.window();
        assertThat(report.getRowsCount()).isEqualTo(WireLimits.UNKNOWN_SERVER_ROWS_MAX + 1);
        assertThat(succeeded(report)).isEqualTo(1);
    }

    @Test
    void strangersShareARowAndAFullTableSaysSo() {
        for (int i = 0; i < WireLimits.CONNECTIONS_MAX + 100; i++) {
            network.flow(stranger(), end("fd00::1", 443)).open().ask("question").reply("answer");
        }

        CallReport report = network.window();
        assertThat(report.getRowsCount()).isEqualTo(WireLimits.PUBLIC_CLIENTS_MAX + 1);
        assertThat(succeeded(report)).isEqualTo(WireLimits.CONNECTIONS_MAX);
        assertThat(report.getIncomplete()).isTrue();
    }

    @Test
    void idleConnectionsMakeRoomButAHangDoesNot() {
        network.flow().open().ask("question");
        for (int i = 0; i < 16_000; i++) {
            network.flow(near(i, 40_000), end("10.0.0.1", 443))
                    .open()
                    .ask("question")
                    .reply("answer");
        }
        network.window();
        network.pass(30_000);

        CallCounts counts = network.counts();
        assertThat(counts.getOpen()).isEqualTo(1);
        assertThat(counts.hasWaits()).isTrue();
    }

    /** Requests of HTTP/2. */
    private static String streams(int first, int count) {
        StringBuilder frames = new StringBuilder();
        for (int id = first; id < first + 2 * count; id += 2) {
            frames.append("\0\0\1\1\5\0\0")
                    .append((char) (id >> 8))
                    .append((char) (id & 0xff))
                    .append('\202');
        }
        return frames.toString();
    }

    @Test
    void streamsAreLimitedAndTheirRoomIsFreed() {
        Flow flow = network.flow();
        for (int opened = 0; opened < WireLimits.CONNECTION_STREAMS_MAX + 100; opened += 50) {
            flow.ask(streams(1 + 2 * opened, 50));
        }

        assertThat(network.window().getIncomplete()).isTrue();
        assertThat(network.table.streams).isEqualTo(WireLimits.CONNECTION_STREAMS_MAX);
        flow.serverResets();
        assertThat(network.table.streams).isZero();
    }

    @Test
    @Tag("slow")
    void allFloodsAtOnceFitIntoTheHelpersHeap() throws Exception {
        String script = Files.readString(Path.of("src/main/distribution/bin/gossamer"));
        Matcher heap =
                Pattern.compile("(?s)= calls-helper ].*?(-Xmn\\w+) (-Xmx\\w+)").matcher(script);
        assertThat(heap.find()).isTrue();
        Process flood = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        heap.group(1),
                        heap.group(2),
                        "-cp",
                        System.getProperty("java.class.path"),
                        FloodTest.class.getName())
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(flood.getInputStream().readAllBytes(), UTF_8);
            assertThat(flood.waitFor()).as(output).isZero();
        } finally {
            flood.destroyForcibly();
        }
    }

    public static void main(String[] arguments) {
        FloodTest test = new FloodTest();
        test.fillSites();
        for (int window = 0; window < 3; window++) {
            test.fillWindow();
            test.network.pass(2_000);
            CallReport report = test.network.endWindow();
            assertThat(report.getRowsCount()).isBetween(WireLimits.DETAILED_ROWS_MAX, WireLimits.ROWS_MAX);
            assertThat(report.getSerializedSize()).isLessThan(16 << 20);
        }
    }

    /** Each has all its routes and candidates, with long paths. */
    private void fillSites() {
        for (int site = 0; site < WireLimits.SITES_MAX + 10; site++) {
            Flow flow = network.flow(near(1, 40_000), near(site, 80)).open();
            for (int path = 0; path < 99 + WireLimits.ROUTE_CANDIDATES_MAX; path++) {
                String request = "GET /" + letters(32) + "/" + letters(32) + "/" + letters(32) + " HTTP/1.1\r\n\r\n";
                for (int times = path < 99 ? 5 : 1; times > 0; times--) {
                    flow.ask(request).reply("HTTP/1.1 200 OK\r\n\r\n");
                }
            }
        }
    }

    /** It has more packets than the default budget allows. */
    private void fillWindow() {
        for (int i = 0; i < 24_000; i++) {
            String name = String.join(".", letters(63), letters(62), "a");
            Endpoint resolver = near(i % 800, 50_000);
            network.send(Network.udp(resolver, near(0, 53), Network.dns(i, name, -1)), 0);
            network.send(Network.udp(near(0, 53), resolver, Network.dns(i, name, i % 4 == 0 ? 3 : 0)), 0);
            if (i % 2 == 0) {
                network.flow(stranger(), end("fd00::1", 1 + random.nextInt(5_000)))
                        .ask(streams(1, 4));
            }
            network.flow(stranger(), end("fd00::1", 1 + random.nextInt(5_000)))
                    .ask("P\0\0\0\20a\0SELECT 1\0\0\0" + "B\0\0\0\15\0a\0\0\0\0\0\0\0".repeat(32))
                    .reply("E\0\0\0\53SERROR\0C5" + (1_000 + random.nextInt(9_000)) + "\0M" + letters(21) + "\0\0");
        }
    }
}
