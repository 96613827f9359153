package io.gossamer.notify.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.notify.receiver.SentParts;
import io.gossamer.notify.receiver.TcpServer;
import io.gossamer.text.Url;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Submits passive check results to NSCA 2.9 or later. The protocol has no acknowledgement. */
public final class NagiosNotifier extends StateNotifier {
    private static final ConfigKey<Url> SERVER = ConfigKey.field("server", ReceiverSettings.serverUrl("nsca"));
    private static final ConfigKey<String> ENCRYPTION =
            ConfigKey.field("encryption", Scalars.word(List.of("none", "xor", "3des", "aes")), "xor");

    public static final ReceiverType TYPE = new ReceiverType(
            "nagios",
            List.of(
                    SERVER,
                    ENCRYPTION,
                    ReceiverSettings.PASSWORD,
                    PassiveChecks.HOST,
                    PassiveChecks.SERVICE,
                    ReceiverSettings.TEXT,
                    ReceiverSettings.REFRESH),
            NagiosNotifier::new);

    private static final int IV_BYTES = 128;
    private static final int PACKET_BYTES = 4_304;
    private static final short VERSION = 3;

    private final TcpServer server;
    private final PassiveChecks checks;
    private final String encryption;
    private final byte[] password;

    private NagiosNotifier(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        super(settings, context);
        server = TcpServer.of(settings.get(SERVER), 5667, timeout);
        checks = new PassiveChecks(settings, context);
        encryption = settings.get(ENCRYPTION);
        password = settings.find(ReceiverSettings.PASSWORD).orElse("").getBytes(UTF_8);
    }

    /** NSCA accepts results while Nagios is stopped, and Nagios never sees them. */
    @Override
    public boolean restatesResolutions() {
        return true;
    }

    @Override
    protected Delivery deliver(Message message) {
        return inParts(
                message,
                checks.results(message).stream()
                        .map(result -> new SentParts.Part(result.toString(), () -> submitResult(result)))
                        .toList());
    }

    private Delivery submitResult(PassiveChecks.CheckResult result) throws IOException, GeneralSecurityException {
        try (Socket socket = server.connect()) {
            byte[] greeting = socket.getInputStream().readNBytes(IV_BYTES + Integer.BYTES);
            if (greeting.length < IV_BYTES + Integer.BYTES) {
                return Delivery.failed("the server closed the connection without an NSCA greeting");
            }
            socket.getOutputStream()
                    .write(encrypt(packet(result, ByteBuffer.wrap(greeting).getInt(IV_BYTES)), greeting));
            // Waiting for the server to close keeps results in order.
            socket.shutdownOutput();
            if (socket.getInputStream().read() >= 0) {
                return Delivery.failed("the server does not speak NSCA");
            }
        }
        return new Delivery.Delivered();
    }

    /** Version, padding, CRC-32, the server's timestamp, return code, host, service and output. */
    private static byte[] packet(PassiveChecks.CheckResult result, int timestamp) {
        ByteBuffer packet = ByteBuffer.allocate(PACKET_BYTES)
                .putShort(VERSION)
                .putShort((short) 0)
                .putInt(0)
                .putInt(timestamp)
                .putShort((short) result.code());
        putString(packet, result.host(), 64);
        putString(packet, result.service(), 128);
        putString(packet, result.output(), 4_096);
        CRC32 crc = new CRC32();
        crc.update(packet.array());
        return packet.putInt(4, (int) crc.getValue()).array();
    }

    /** Zero-terminated, and cut between characters. */
    private static void putString(ByteBuffer packet, String text, int fieldBytes) {
        UTF_8.newEncoder().encode(CharBuffer.wrap(text), packet.slice(packet.position(), fieldBytes - 1), true);
        packet.position(packet.position() + fieldBytes);
    }

    private byte[] encrypt(byte[] packet, byte[] iv) throws GeneralSecurityException {
        return switch (encryption) {
            case "aes" ->
                encrypt(
                        Cipher.getInstance("AES/CFB8/NoPadding"),
                        new SecretKeySpec(Arrays.copyOf(password, 32), "AES"),
                        packet,
                        iv);
            case "3des" ->
                encrypt(
                        Cipher.getInstance("DESede/CFB8/NoPadding"),
                        new SecretKeySpec(Arrays.copyOf(password, 24), "DESede"),
                        packet,
                        iv);
            case "xor" -> {
                for (int i = 0; i < packet.length; i++) {
                    packet[i] ^= (byte) (iv[i % IV_BYTES] ^ (password.length == 0 ? 0 : password[i % password.length]));
                }
                yield packet;
            }
            default -> packet;
        };
    }

    private static byte[] encrypt(Cipher cipher, SecretKeySpec key, byte[] packet, byte[] iv)
            throws GeneralSecurityException {
        cipher.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(iv, 0, cipher.getBlockSize()));
        return cipher.doFinal(packet);
    }
}
