package io.gossamer.network.probe;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gossamer.network.probe.reflector.ReflectorConfig;
import io.gossamer.network.probe.reflector.StampReflector;
import io.gossamer.text.Subnet;
import io.gossamer.wire.stamp.StampKey;
import io.gossamer.wire.stamp.StampTrust;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Requests as routers and other STAMP or TWAMP Light senders build them, over real sockets. */
@SuppressWarnings("ByteBufferBackingArray") // every buffer here wraps a whole array
class OutsideSendersTest {
    private static final String KEY = "known to routers and to the mesh";

    private DatagramSocket socket;
    private LinkMeter meter;

    @AfterEach
    void stop() {
        socket.close();
        meter.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aShortRequestGetsAFullReplyOnlyFromListedSources(boolean kernel) throws Exception {
        start(kernel);
        byte[] request = Arrays.copyOf(open(7, 100).array(), 14);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        Logger logger = (Logger) LoggerFactory.getLogger(StampReflector.class);
        log.start();
        logger.addAppender(log);
        meter.configureReflector(new ReflectorConfig(List.of(Subnet.parse("192.0.2.0/24"))));
        assertThat(LiveMeters.ask(socket, meter, request)).hasSize(14);
        assertThat(LiveMeters.ask(socket, meter, request)).hasSize(14);
        logger.detachAppender(log);
        assertThat(log.list)
                .singleElement()
                .asString()
                .contains("14-byte", "127.0.0.1", "probe.reflector.trusted_senders");

        meter.configureReflector(new ReflectorConfig(List.of(Subnet.parse("127.0.0.0/8"))));
        ByteBuffer reply = ask(ByteBuffer.wrap(request));
        assertThat(reply.limit()).isEqualTo(44);
        assertThat(reply.getInt(24)).isEqualTo(7);
        assertThat(reply.getLong(28)).isEqualTo(100);
    }

    @Test
    void aRestartResetsTheCountButReorderingAndDuplicatesDoNot() throws Exception {
        start(false);
        List<Integer> counts = new ArrayList<>();
        for (int[] packet : new int[][] {{0, 10}, {2, 12}, {1, 11}, {0, 10}, {0, 20}, {1, 21}, {2, 22}, {1, 31}}) {
            counts.add(ask(open(packet[0], packet[1])).getInt(0));
        }
        assertThat(counts).containsExactly(0, 1, 2, 3, 0, 1, 2, 0);
    }

    @Test
    void randomPaddingIsNotASessionId() throws Exception {
        start(false);
        Random random = new Random(1);
        for (int sequence = 0; sequence < 3; sequence++) {
            assertThat(ask(open(sequence, 10 + sequence)
                                    .putLong(random.nextLong())
                                    .putLong(random.nextLong()))
                            .getInt(0))
                    .isEqualTo(sequence);
        }
    }

    @Test
    void anAuthenticatedSenderMayRestartButNotBeReplayed() throws Exception {
        start(false);
        for (int sequence = 0; sequence < 3; sequence++) {
            ask(authenticated(sequence, 10 + sequence, 0));
        }
        assertThat(ask(authenticated(0, 20, 0)).getInt(0)).isZero();
        LiveMeters.tell(socket, meter, authenticated(2, 12, 0).array());
        assertThat(ask(authenticated(1, 21, 0)).getLong(64))
                .as("the recording got no reply")
                .isEqualTo(21);
    }

    @Test
    void onlyPaddingIsExemptFromTheHmacTlv() throws Exception {
        start(false);
        assertThat(ask(authenticated(0, 10, 8).putInt(0x80010004)).get(112))
                .as("padding alone")
                .isZero();
        assertThat(ask(authenticated(1, 11, 8).putInt(0x80030004)).get(112))
                .as("integrity flag")
                .isEqualTo((byte) 0x20);

        ByteBuffer padded =
                authenticated(2, 12, 36).putInt(0x80030004).putInt(0).putInt(0x80080010);
        ByteBuffer reply =
                ask(padded.put(mac(padded.slice(0, 4), padded.slice(112, 8))).putInt(0x80010004));
        assertThat(reply.get(112)).as("padding after the HMAC").isZero();
        assertThat(Arrays.copyOfRange(reply.array(), 124, 140)).isEqualTo(mac(reply.slice(0, 4), reply.slice(112, 8)));
    }

    private void start(boolean kernel) throws Exception {
        socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        meter = new LinkMeter(
                LiveMeters.A,
                7,
                LiveMeters.config(kernel),
                new LiveMeters.SystemClock(),
                LiveMeters.literal("127.0.0.1"),
                new LiveMeters.Recording());
        meter.use(StampTrust.of(StampTrust.Stage.ACCEPT, StampKey.ofText(KEY).orElseThrow()));
        meter.start();
    }

    private ByteBuffer ask(ByteBuffer request) throws IOException {
        return ByteBuffer.wrap(LiveMeters.ask(socket, meter, request.array()));
    }

    private static ByteBuffer open(int sequence, long timestamp) {
        return ByteBuffer.allocate(44).putInt(sequence).putLong(timestamp).putShort((short) 1);
    }

    private static ByteBuffer authenticated(int sequence, long timestamp, int extensionBytes) throws Exception {
        ByteBuffer packet = ByteBuffer.allocate(112 + extensionBytes)
                .putInt(sequence)
                .putLong(16, timestamp)
                .putShort(24, (short) 1);
        return packet.position(96).put(mac(packet.slice(0, 96)));
    }

    private static byte[] mac(ByteBuffer... parts) throws Exception {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(KEY.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        List.of(parts).forEach(mac::update);
        return Arrays.copyOf(mac.doFinal(), 16);
    }
}
