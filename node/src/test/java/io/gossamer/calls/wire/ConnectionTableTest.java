package io.gossamer.calls.wire;

import static io.gossamer.calls.wire.Network.end;
import static io.gossamer.calls.wire.Network.failures;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallReport;
import io.gossamer.topology.Latencies;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The generic layer, on a protocol that nothing recognises. */
class ConnectionTableTest {
    private final Network network = new Network();

    private static Flow call(Flow flow) {
        return flow.ask("question").after(10).reply("answer");
    }

    private CallReport.Row onlyRow() {
        CallReport report = network.window();
        assertThat(report.getRowsList()).hasSize(1);
        return report.getRows(0);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1", "172.17.0.2, 172.17.0.3", "fd00::2, fd00::3"})
    void copiesOfAPacketCountOnce(String client, String server) {
        Flow flow = network.flow(end(client, 40_000), end(server, 7_000)).via(end(client, 40_000), end(server, 7_000));
        call(call(flow.open())).clientCloses().serverCloses();

        CallCounts counts = network.counts();
        assertThat(counts.getOpened()).isEqualTo(1);
        assertThat(counts.getSucceeded()).isEqualTo(2);
        assertThat(counts.getSentBytes()).isEqualTo(16);
        assertThat(counts.getReceivedBytes()).isEqualTo(12);
        assertThat(counts.getLatency().getSumMicros()).isBetween(20_000L, 20_010L);
        assertThat(counts.getClosedAfterTurns(2)).isEqualTo(1);
        assertThat(counts.getOpen()).isZero();
        assertThat(failures(counts)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.9, 10.0.0.1, 172.17.0.2, true",
        "10.0.0.9, 10.0.0.1, 172.17.0.2, false",
        "fd00:0:0:0:0:0:0:9, fd00:0:0:0:0:0:0:1, fd01:0:0:0:0:0:0:2, true"
    })
    void aPublishedPortIsOneServerWithItsBackend(String client, String host, String container, boolean isNew) {
        Flow flow = network.flow(end(client, 40_000), end(host, 8_080)).via(end(client, 40_000), end(container, 80));
        call(call(isNew ? flow.open() : flow));

        assertThat(network.window().getRowsList())
                .filteredOn(row -> row.getCounts().getSucceeded() > 0)
                .singleElement()
                .satisfies(row -> {
                    assertThat(row.getClient()).isEqualTo(client);
                    assertThat(row.getServer() + " " + row.getPort()).isEqualTo(host + " 8080");
                    assertThat(row.getBackend() + " " + row.getBackendPort()).isEqualTo(container + " 80");
                    assertThat(row.getCounts().getSucceeded()).isEqualTo(2);
                    assertThat(row.getCounts().getOpen()).isEqualTo(1);
                });
    }

    @Test
    void aMasqueradedClientKeepsItsOwnAddress() {
        Endpoint server = end("203.0.113.5", 443);
        call(network.flow(end("172.17.0.2", 40_000), server)
                .via(end("10.0.0.1", 61_000), server)
                .open());

        assertThat(onlyRow().getClient()).isEqualTo("172.17.0.2");
    }

    @Test
    void aRedirectOnLoopbackShowsEachDirectionWithOtherAddresses() {
        Endpoint client = end("10.0.0.1", 40_000);
        Endpoint dialled = end("10.0.0.7", 80);
        Endpoint proxy = end("127.0.0.1", 15_001);
        network.send(Flow.packet(client, proxy, Packet.SYN, 100, 0, "", 0), 0);
        network.send(Flow.packet(dialled, client, Packet.SYN | Packet.ACK, 500, 101, "", 0), 0);
        network.send(Flow.packet(client, proxy, Packet.ACK, 101, 501, "question", 0), 0);
        network.send(Flow.packet(dialled, client, Packet.ACK, 501, 109, "answer", 0), 0);

        CallReport.Row row = onlyRow();
        assertThat(row.getPort()).isEqualTo(80);
        assertThat(row.getBackendPort()).isEqualTo(15_001);
        assertThat(row.getCounts().getSucceeded()).isEqualTo(1);
    }

    @Test
    void anOlderConnectionFindsItsServerEvenIfThatSpeaksFirstOnAHighPort() {
        call(network.flow(end("10.0.0.9", 33_000), end("10.0.0.1", 45_000)).reply("the rest"));

        CallReport.Row row = onlyRow();
        assertThat(row.getPort()).isEqualTo(45_000);
        assertThat(row.getCounts().getSucceeded()).isEqualTo(1);
        assertThat(row.getCounts().getOpened()).isZero();
    }

    @Test
    void aResetRefusesAConnect() {
        network.flow().syn().serverResets();

        assertThat(failures(network.counts())).containsExactly("1 REFUSED");
    }

    @Test
    void aConnectWithoutAnswerFailsOnceAndWaitsUntilTheClientGivesUp() {
        Flow flow = network.flow().syn().after(1_000);
        flow.clientNext--;
        flow.syn();

        assertThat(network.counts().getUnacknowledged()).isEqualTo(1);
        network.pass(10_000);
        CallCounts later = network.counts();
        assertThat(failures(later)).containsExactly("1 UNREACHABLE");
        assertThat(later.hasWaits()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, 10.0.0.2, true, 1 REFUSED",
        "10.0.0.1, 10.0.0.2, false, 1 UNREACHABLE",
        "fd00::1, fd00::2, true, 1 REFUSED",
        "fd00::1, fd00::2, false, 1 UNREACHABLE"
    })
    void icmpEndsAConnect(String client, String server, boolean port, String failure) {
        byte[] syn = Flow.packet(end(client, 40_000), end(server, 7_000), Packet.SYN, 100, 0, "", 0);
        network.send(syn, 0);
        network.reject(syn, end(server, 0), port);
        network.reject(syn, end(server, 0), port);

        assertThat(failures(network.counts())).containsExactly(failure);
    }

    @Test
    void aHangWaitsUntilTheClientAbandonsIt() {
        Flow flow = call(network.flow().open()).ask("question");

        CallCounts hanging = network.counts();
        assertThat(Latencies.countOver(hanging.getWaits(), 1_900)).isEqualTo(1);
        assertThat(failures(hanging)).isEmpty();
        flow.clientCloses();
        CallCounts after = network.counts();
        assertThat(failures(after)).containsExactly("1 ABANDONED");
        assertThat(after.hasWaits()).isFalse();
    }

    @Test
    void aHangOutlastsTheTimeAfterWhichIdleConnectionsAreForgotten() {
        call(network.flow().open()).ask("question");
        network.window();

        network.pass(2 * 3_600_000);
        assertThat(Latencies.count(network.counts().getWaits())).isEqualTo(1);
        network.pass(24 * 3_600_000);
        assertThat(network.counts().hasWaits()).isFalse();
    }

    @Test
    void aRequestThatIsSentAgainIsUnacknowledged() {
        Flow flow = call(network.flow().open()).ask("question").after(250);
        flow.clientNext -= 8;
        flow.ask("question");

        assertThat(network.counts().getUnacknowledged()).isEqualTo(1);
    }

    @Test
    void aServerThatClosesWithoutAReplyDropsTheCall() {
        network.flow().open().ask("question").serverCloses();
        call(network.flow().open()).ask("question").serverResets();
        network.flow().open().serverCloses();

        assertThat(failures(network.counts())).containsExactly("3 DROPPED");
    }

    @Test
    void goodbyesAreNoFailures() {
        call(network.flow().open()).ask("goodbye").clientCloses().serverCloses();
        call(network.flow().open()).ask("goodbye").serverCloses().clientCloses();
        network.flow().ask("goodbye to a server that has left").serverResets();

        CallCounts counts = network.counts();
        assertThat(failures(counts)).isEmpty();
        assertThat(counts.getSucceeded()).isEqualTo(2);
    }

    @Test
    void aServerMayCloseAnIdleConnectionWhileARequestIsOnItsWay() {
        Flow flow = call(network.flow().open()).ask("question").after(80);
        flow.clientNext -= 8;
        flow.serverCloses();

        assertThat(failures(network.counts())).isEmpty();
    }

    @Test
    void aClientThatHasClosedItsHalfStillGetsItsAnswer() {
        network.flow()
                .open()
                .ask("question")
                .clientCloses()
                .after(300)
                .reply("answer")
                .serverCloses();

        CallCounts counts = network.counts();
        assertThat(counts.getSucceeded()).isEqualTo(1);
        assertThat(failures(counts)).isEmpty();
    }

    @Test
    void aMissedReplyIsNoFailure() {
        Flow flow = network.flow().open().ask("question").after(300);
        flow.serverNext += 6;
        flow.clientCloses();

        CallCounts counts = network.counts();
        assertThat(failures(counts)).isEmpty();
        assertThat(counts.getSucceeded()).isZero();
    }

    @Test
    void afterDropsNothingWaitsAndYoungConnectionsAreForgotten() {
        network.flow().syn();
        network.flow().open().ask("question");
        network.flow().ask("question");
        network.table.doubtWaits();
        network.window();

        CallCounts counts = network.counts();
        assertThat(counts.hasWaits()).isFalse();
        assertThat(counts.getOpen()).isEqualTo(1);
        assertThat(failures(counts)).isEmpty();
    }

    @Test
    void repliesThatTakeAnotherRouteAreNoHang() {
        Flow flow = network.flow().syn();
        network.held = new ArrayList<>();
        flow.send(false, Packet.SYN | Packet.ACK, "", 0);
        network.held = null;
        flow.ask("question");

        assertThat(network.counts().hasWaits()).isFalse();
    }

    @Test
    void aServerThatUsuallyGreetsHangsWhenItDoesNot() {
        network.flow().open().reply("welcome").clientCloses();
        network.flow().open();

        assertThat(Latencies.count(network.counts().getWaits())).isEqualTo(1);
    }

    @Test
    void aLateMessageToASilentClientIsNoGreeting() {
        network.flow().open().after(20_000).reply("timed out").serverCloses();
        network.flow().open();

        assertThat(network.counts().hasWaits()).isFalse();
    }

    @Test
    void aLookupCountsOnceAndNamesItsAddress() {
        query("10.0.0.53");
        query("10.0.0.53");
        network.pass(5);
        answer("10.0.0.53", 0);
        answer("10.0.0.53", 0);
        call(network.flow().open());

        CallReport report = network.window();
        assertThat(report.getRows(0).getCounts().getOperationsMap()).containsEntry("db.test", 1);
        assertThat(report.getRows(0).getCounts().getLatency().getSumMicros()).isBetween(5_000L, 5_010L);
        assertThat(report.getRows(1).getServerName()).isEqualTo("db.test");
    }

    @Test
    void aConnectionKeepsItsNameWhenItsAddressGetsAnother() {
        query("10.0.0.53");
        answer("10.0.0.53", 0);
        Flow first = network.flow().open();
        network.flow().open().play(Flow.transcript("tls13-slow"));
        network.window();
        call(first);

        assertThat(network.window().getRowsList())
                .filteredOn(row -> row.getCounts().getSucceeded() > 0)
                .map(CallReport.Row::getServerName)
                .containsExactly("db.test");
    }

    @Test
    void lookupsFailByTheirStatusOrBySilence() {
        query("10.0.0.53");
        answer("10.0.0.53", 3);
        network.window();
        query("10.0.0.53");
        network.window();

        assertThat(failures(network.counts()))
                .containsExactlyInAnyOrder("1 REJECTED NXDOMAIN db.test", "1 UNREACHABLE db.test");
    }

    @ParameterizedTest
    @CsvSource({"true, 1 REFUSED db.test", "false, 1 UNREACHABLE db.test"})
    void theSameQueryToTheNextServerIsAnotherLookup(boolean refused, String failure) {
        byte[] first = query("10.0.0.53");
        if (refused) {
            network.reject(first, end("10.0.0.53", 0), true);
        } else {
            network.pass(1_000);
        }
        query("10.0.0.54");
        answer("10.0.0.54", 0);

        CallReport report = network.window();
        assertThat(report.getRowsList())
                .map(row -> row.getServer() + " " + row.getCounts().getSucceeded() + " " + failures(row.getCounts()))
                .containsExactlyInAnyOrder("10.0.0.53 0 [" + failure + "]", "10.0.0.54 1 []");
    }

    @Test
    void aDeadNameServerGetsNoCreditForTheAnswerOfALiveOne() {
        query("10.0.0.53");
        query("10.0.0.54");
        answer("10.0.0.54", 0);

        assertThat(network.window().getRowsList())
                .map(CallReport.Row::getServer)
                .containsExactly("10.0.0.54");
        assertThat(failures(onlyRow().getCounts())).containsExactly("1 UNREACHABLE db.test");
    }

    @Test
    void aQueryThatIsTranslatedCountsOnce() {
        query("10.0.0.53");
        byte[] forwarded = Network.udp(end("10.0.0.1", 50_000), end("172.17.0.2", 53), Network.dns(7, "db.test", -1));
        forwarded[8]--;
        network.send(forwarded, 0);
        answer("172.17.0.2", 0);
        answer("10.0.0.53", 0);
        network.window();

        CallCounts counts = network.counts();
        assertThat(counts.getSucceeded()).isEqualTo(1);
        assertThat(failures(counts)).isEmpty();
    }

    @Test
    void aNameIsGivenWholeOnlyOnceSomebodyHasConnectedToIt() {
        for (int id = 0; id < 2; id++) {
            Endpoint client = end("10.0.0.1", 50_000);
            Endpoint resolver = end("10.0.0.53", 53);
            network.send(Network.udp(client, resolver, Network.dns(id, "kasse.shop.example.com", -1)), 0);
            network.send(Network.udp(resolver, client, Network.dns(id, "kasse.shop.example.com", 0)), 0);
            network.flow().open();
        }

        assertThat(network.counts().getOperationsMap())
                .containsOnlyKeys("*.shop.example.com", "kasse.shop.example.com");
    }

    @ParameterizedTest
    @CsvSource({"true, true, 0", "true, false, 1", "false, true, 0"})
    void aFallbackToTheOtherFamilyIsOneAttempt(boolean refused, boolean works, int failed) {
        Flow first = network.flow(end("fd00::1", 40_000), end("fd00::2", 7_000)).syn();
        Flow second = network.flow();
        if (refused) {
            first.serverResets();
        } else {
            network.pass(250);
        }
        if (works) {
            call(second.open());
        } else {
            second.syn().serverResets();
        }
        network.window();

        CallCounts counts = network.counts();
        assertThat(failures(counts)).isEqualTo(failed == 0 ? List.of() : List.of("1 REFUSED"));
        assertThat(counts.hasWaits()).isFalse();
    }

    @Test
    void aRefusalIsNotExcusedByALaterConnectOrOneToAnotherPort() {
        network.flow(end("fd00::1", 40_000), end("fd00::2", 7_001)).syn().serverResets();
        network.flow().open();
        network.flow(end("fd00::1", 40_001), end("fd00::2", 7_000))
                .syn()
                .serverResets()
                .after(500);
        network.flow().open();

        assertThat(failures(network.counts())).containsExactly("2 REFUSED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theDataOfASynIsARequest(boolean accepted) {
        Flow flow = network.flow().send(true, Packet.SYN, "question", 8);
        flow.clientNext -= accepted ? 0 : 8;
        flow.send(false, Packet.SYN | Packet.ACK, "", 0);
        (accepted ? flow : flow.ask("question")).reply("answer").serverCloses();

        CallCounts counts = network.counts();
        assertThat(counts.getSucceeded()).isEqualTo(1);
        assertThat(counts.getOpened()).isEqualTo(1);
        assertThat(failures(counts)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 500})
    void aClientThatHasClosedItsHalfWaitsForAsLongAsItHasItsSocket(int pauseMillis) {
        network.holdsSockets = true;
        Flow flow = network.flow().open().ask("question").after(pauseMillis).clientCloses();
        network.pass(90_000);
        assertThat(Latencies.count(network.counts().getWaits())).isEqualTo(1);

        flow.reply("answer").serverCloses();
        CallCounts counts = network.counts();
        assertThat(counts.getSucceeded()).isEqualTo(1);
        assertThat(failures(counts)).isEmpty();
    }

    @Test
    void anAnswerThatTheClientResetsCameTooLate() {
        network.flow()
                .open()
                .ask("question")
                .after(500)
                .clientCloses()
                .after(300)
                .reply("answer")
                .clientResets();

        CallCounts counts = network.counts();
        assertThat(counts.getSucceeded()).isZero();
        assertThat(failures(counts)).containsExactly("1 ABANDONED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theKernelShowsAHangWhilePacketsAreMissed(boolean requestWasSeen) {
        Flow flow = call(call(network.flow().open())).after(2_000);
        network.beginWaits();
        if (requestWasSeen) {
            flow.ask("question");
        }
        network.table.doubtWaits();

        assertThat(Latencies.countOver(network.counts().getWaits(), 1_900)).isEqualTo(1);
    }

    @Test
    void aWaitFromBeforeTheStartIsPresumedUntilItsConnectionSpeaks() {
        network.beginWaits();
        network.table.findEarlierWaits();

        CallCounts counts = network.counts();
        assertThat(Latencies.count(counts.getPresumedWaits())).isEqualTo(1);
        assertThat(counts.hasWaits()).isFalse();
        network.flow().reply("answer");
        assertThat(network.counts().hasPresumedWaits()).isFalse();
    }

    private byte[] query(String server) {
        byte[] packet = Network.udp(end("10.0.0.1", 50_000), end(server, 53), Network.dns(7, "db.test", -1));
        network.send(packet, 0);
        return packet;
    }

    private void answer(String server, int status) {
        network.send(Network.udp(end(server, 53), end("10.0.0.1", 50_000), Network.dns(7, "db.test", status)), 0);
    }
}
