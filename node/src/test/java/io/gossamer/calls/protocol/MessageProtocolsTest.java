package io.gossamer.calls.protocol;

import static io.gossamer.calls.wire.Network.failures;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.gossamer.calls.wire.Flow;
import io.gossamer.calls.wire.Network;
import io.gossamer.proto.CallCounts;
import io.gossamer.topology.Latencies;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transcripts are of RabbitMQ 3.10, Mosquitto 2.0, NATS 2.9, Memcached 1.6, MongoDB 8.3 and Kafka 4.1, with the clients of {@code BrokerAgreementIT}. */
class MessageProtocolsTest {
    private static final String MQTT_PUBLISH = "\62\6\0\1t\0\7x";

    private final Network network = new Network();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            amqp-publish     | 6  | 1    | {DECLARE=2, GET=2, PUBLISH=6} | [2 ERROR basic.nack PUBLISH: message not accepted, 1 REJECTED 312 PUBLISH: NO_ROUTE, 1 REJECTED 404 PUBLISH: NOT_FOUND, 1 REJECTED 406 DECLARE: PRECONDITION_FAILED]
            amqp-consume     | 0  | 5    | {CONSUME=1, DELIVER=5}        | []
            amqp-login       | 0  | 0    | {}                            | [1 REJECTED 403: ACCESS_REFUSED]
            mqtt-publish     | 6  | 0    | {PUBLISH=4}                   | [1 REJECTED 135 PUBLISH: Not authorized]
            mqtt-consume     | 0  | 6    | {DELIVER=6, SUBSCRIBE=1}      | []
            mqtt-login       | 0  | 0    | {}                            | [1 REJECTED 5: Not authorized]
            nats-request     | 8  | 2    | {API=2, DELIVER=2, REQUEST=5} | [1 ERROR 10077 REQUEST: stream store failed, 1 ERROR 503 REQUEST: No Responders, 1 REJECTED 10059 API: stream not found]
            nats-consume     | 0  | 6    | {DELIVER=6}                   | []
            nats-login       | 0  | 0    | {}                            | [1 REJECTED ERR: Authorization Violation]
            memcached-text   | 0  | 0    | {ADD=1, DELETE=1, GET=4, INCR=1, SET=3} | [1 REJECTED CLIENT_ERROR INCR: cannot increment or decrement non-numeric value]
            memcached-binary | 0  | 0    | {ADD=1, DELETE=1, GET=4, INCR=1, SET=3} | [1 REJECTED 6 INCR: Non-numeric server-side value for incr or decr]
            memcached-meta   | 0  | 0    | {MD=1, MG=2, MS=1}            | []
            mongodb-commands | 0  | 0    | {AGGREGATE=1, CREATE=1, FIND=2, FINDANDMODIFY=1, GETMORE=1, INSERT=2, LISTCOLLECTIONS=1, UPDATE=1} | [1 ERROR 50 FIND: MaxTimeMSExpired, 1 REJECTED 11000 INSERT: DuplicateKey, 1 REJECTED 2 FIND: BadValue, 1 REJECTED 59: CommandNotFound]
            mongodb-tail     | 0  | 0    | {FIND=1, GETMORE=3}           | []
            kafka-produce    | 46 | 0    | {PRODUCE=4}                   | [1 REJECTED 10 PRODUCE: MESSAGE_TOO_LARGE]
            kafka-group      | 0  | 0    | {OFFSET_COMMIT=1}             | []
            """)
    void countsWhatTheClientSaw(String name, int in, int out, String operations, String failures) {
        network.flow().open().play(Flow.transcript(name));
        CallCounts counts = network.counts();

        assertThat(List.of(
                        counts.getProtocol(),
                        counts.getMessagesIn(),
                        counts.getMessagesOut(),
                        counts.getUnknown(),
                        new TreeMap<>(counts.getOperationsMap()).toString(),
                        failures(counts).toString()))
                .isEqualTo(List.of(name.replaceFirst("-.*", ""), in, out, 0, operations, failures));
        assertThat(counts.hasWaits()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "amqp-consume, 12",
        "amqp-publish, 14",
        "mqtt-publish, 2",
        "nats-consume, 6",
        "mongodb-commands, 2",
        "kafka-produce, 4"
    })
    void recognisesAConnectionThatWasOpenBefore(String name, int missed) {
        List<String> transcript = Flow.transcript(name);
        network.flow().play(transcript.subList(missed, transcript.size()));

        CallCounts counts = network.counts();
        assertThat(counts.getProtocol()).isEqualTo(name.replaceFirst("-.*", ""));
        assertThat(counts.getSucceeded()).isPositive();
    }

    @Test
    void theRecordsOfALargeFetchAreEstimated() {
        network.flow().open().play(Flow.transcript("kafka-fetch"));

        CallCounts counts = network.counts();
        assertThat(counts.getMessagesOut()).isCloseTo(5_000, withinPercentage(2));
        assertThat(counts.getMessagesEstimated()).isPositive();
        assertThat(counts.getOperationsMap()).containsEntry("FETCH", 1);
    }

    /** Of version 2, with a batch of ten records for each partition. */
    private static String produce(int id, int partitions) {
        String batch = "\0".repeat(11) + "\61\0\0\0\0\2" + "\0".repeat(43) + "\12";
        String body = "\0\0\0\2\0\0\0" + (char) id + "\0\1c\0\1\0\0\0\0\0\0\0\1\0\1t\0\0\0" + (char) partitions
                + ("\0\0\0\0\0\0\0\75" + batch).repeat(partitions);
        return "\0\0\0" + (char) body.length() + body;
    }

    private static String produced(int id, int... statuses) {
        StringBuilder body = new StringBuilder("\0\0\0" + (char) id + "\0\0\0\1\0\1t\0\0\0" + (char) statuses.length);
        for (int status : statuses) {
            body.append("\0".repeat(5)).append((char) status).append("\0".repeat(16));
        }
        return "\0\0\0" + (char) body.length() + body;
    }

    @Test
    void onlyTheRecordsThatKafkaAcceptsGoIn() {
        Flow flow = network.flow().open().ask(produce(1, 1)).ask(produce(2, 2));
        assertThat(network.counts().getMessagesIn()).isZero();

        flow.reply(produced(1, 10) + produced(2, 0, 0));
        CallCounts counts = network.counts();
        assertThat(List.of(counts.getMessagesIn(), counts.getMessagesEstimated()))
                .containsExactly(20, 0);

        flow.ask(produce(3, 3))
                .reply(produced(3, 0, 10, 0))
                .ask(produce(4, 1))
                .after(100)
                .serverCloses();
        counts = network.counts();
        assertThat(List.of(counts.getMessagesIn(), counts.getMessagesEstimated()))
                .containsExactly(40, 20);
    }

    @Test
    void aCursorThatAwaitsDataHasNoLatency() {
        network.flow().open().play(Flow.transcript("mongodb-tail"));

        CallCounts counts = network.counts();
        assertThat(Latencies.count(counts.getLatency())).as("that of FIND").isOne();
        assertThat(counts.getWaitedMicros()).isLessThan(100_000);
    }

    /** Of version 4, which may take half a second. */
    private static String fetch(int id) {
        return "\0\0\0\23\0\1\0\4\0\0\0" + (char) id + "\0\1c\377\377\377\377\0\0\1\364";
    }

    @Test
    void aFetchWaitsOnlyBeyondTheTimeThatItAllows() {
        Flow flow = network.flow().open();
        for (int id = 1; id <= 8; id++) {
            flow.ask(fetch(id)).after(502).reply("\0\0\0\14\0\0\0" + (char) id + "\0".repeat(8));
        }
        CallCounts idle = network.counts();
        assertThat(List.of(idle.getSucceeded(), idle.getPolling(), idle.getWaitedMicros() / 1_000))
                .isEqualTo(List.of(0, 1, 0L));

        flow.ask(fetch(9)).after(10_000);
        assertThat(network.counts().getWaitingList())
                .singleElement()
                .satisfies(waiting -> assertThat(waiting.getMillis()).isBetween(10_000, 11_000));
    }

    @Test
    void aPublicationWaitsUntilItsAcknowledgementWhateverElseArrives() {
        Flow flow = network.flow().open().ask(MQTT_PUBLISH).reply("\60\4\0\1tx");
        assertThat(network.counts().getWaiting(0).getOperation()).isEqualTo("PUBLISH");

        flow.serverCloses();
        assertThat(failures(network.counts())).containsExactly("1 DROPPED PUBLISH");
    }

    @Test
    void anAcknowledgementThatMayBeUncapturedIsUnknown() {
        network.flow().open().ask(MQTT_PUBLISH).reply("\60\353\7\0\1t" + "x".repeat(1_000) + "\100\2\0\7");

        CallCounts counts = network.counts();
        assertThat(counts.getOperationsMap()).containsOnlyKeys("DELIVER");
        assertThat(counts.getUnknown()).isOne();
        assertThat(counts.hasWaits()).isFalse();
    }

    @Test
    void anAcknowledgementWhoseIdIsCutOffIsNotMissed() {
        Flow flow = network.flow().open().ask("\300\0").reply("\320\0").ask("\202\6\0\1\0\1t\0");
        flow.play(List.of("100 < 5 \\90\\03", "100000 > FIN"));

        assertThat(failures(network.counts())).isEmpty();
    }

    @Test
    void messagesBeyondTheCapturedBytesAreEstimated() {
        network.flow().open().ask(("PUB jobs 80\r\n" + "x".repeat(80) + "\r\n").repeat(300));

        CallCounts counts = network.counts();
        assertThat(List.of(counts.getMessagesIn(), counts.getMessagesEstimated(), counts.getSucceeded()))
                .containsExactly(300, 293, 0);
    }

    @Test
    void aRequestOfNatsWithoutAnAnswerEndsAsUnknown() {
        network.flow().open().ask("PUB jobs _INBOX.a 0\r\n\r\n").after(10_000);

        CallCounts counts = network.counts();
        assertThat(List.of(counts.getUnknown(), counts.getSucceeded())).containsExactly(1, 0);
        assertThat(counts.hasWaits()).isFalse();
    }

    @Test
    void aBlockedPublisherWaitsUntilItIsUnblocked() {
        Flow flow = network.flow().reply("\1\0\0\0\0\0\22\0\12\0\74\15low on memory\316");
        CallCounts blocked = network.counts();
        assertThat(failures(blocked)).containsExactly("1 ERROR blocked: low on memory");
        assertThat(blocked.getWaiting(0).getOperation()).isEqualTo("PUBLISH");

        flow.reply("\1\0\0\0\0\0\4\0\12\0\75\316");
        assertThat(network.counts().hasWaits()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            incr a 1     | CLIENT_ERROR cannot increment or decrement non-numeric value | 1 REJECTED CLIENT_ERROR INCR: cannot increment or decrement non-numeric value
            decr a x     | CLIENT_ERROR invalid numeric delta argument | 1 REJECTED CLIENT_ERROR: invalid numeric delta argument
            delete a b c | CLIENT_ERROR bad command line format        | 1 REJECTED CLIENT_ERROR: bad command line format
            fetch a      | ERROR                                       | 1 REJECTED ERROR
            """)
    void theFirstCommandOfAConnectionToMemcachedCanFail(String command, String reply, String failure) {
        network.flow().open().ask(command + "\r\n").reply(reply + "\r\n").clientCloses();

        CallCounts counts = network.counts();
        assertThat(failures(counts)).containsExactly(failure);
        assertThat(counts.getSucceeded()).isZero();
    }

    private static String memcached(int magic, int opcode, int status, String key) {
        String length = "" + (char) (key.length() >> 8) + (char) (key.length() & 0xff);
        return "" + (char) magic + (char) opcode + length + "\0\0\0" + (char) status + "\0\0" + length + "\0".repeat(12)
                + key;
    }

    @Test
    void aBinaryCommandThatMemcachedCannotReadFails() {
        Flow flow = network.flow().open();
        for (int i = 0; i < 2; i++) {
            flow.ask(memcached(0x80, 0x55, 0, "")).reply(memcached(0x81, 0x55, 0x81, ""));
        }
        network.flow().open().ask(memcached(0x80, 0, 0, "k".repeat(300))).reply(memcached(0x81, 0, 4, ""));

        CallCounts counts = network.counts();
        assertThat(failures(counts))
                .containsExactly("2 REJECTED 129: Unknown command", "1 REJECTED 4: Invalid arguments");
        assertThat(counts.getSucceeded()).isZero();
    }

    @Test
    void gearmanIsNoKafka() {
        network.flow()
                .open()
                .ask("\0REQ\0\0\0\1\0\0\0\6render")
                .ask("\0REQ\0\0\0\11\0\0\0\0")
                .reply("\0RES\0\0\0\12\0\0\0\0");

        assertThat(network.counts().getProtocol()).isEmpty();
    }

    @Test
    void anotherProtocolWithTheSameCommandGoesBackToTurns() {
        Flow flow = network.flow().open();
        for (int i = 0; i < 8; i++) {
            flow.ask("get key\r\n").reply("$-1\r\n");
        }
        flow.ask("*1\r\n$4\r\nPING\r\n").reply("+PONG\r\n");

        assertThat(network.counts().getProtocol()).isEqualTo("redis");
    }
}
