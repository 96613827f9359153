package io.gossamer.calls.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Writes the packets of one TCP connection. Each character of a text is one byte. */
@NullMarked
public final class Flow {
    private static final Pattern ESCAPE = Pattern.compile("\\\\([rn\\\\]|[0-9a-f]{2})");

    private record Hop(Endpoint client, Endpoint server) {}

    private final Network network;
    private final List<Hop> hops = new ArrayList<>();
    int clientNext;
    int serverNext;

    /** The client's latest timestamp, which the server echoes. It is 0 if the connection has no options. */
    private int timestamp;

    Flow(Network network, Endpoint client, Endpoint server, int sequence) {
        this.network = network;
        hops.add(new Hop(client, server));
        clientNext = sequence;
        serverNext = ~sequence * 31;
    }

    /** Its packets also cross an interface nearer to the server, where they have these addresses. */
    Flow via(Endpoint client, Endpoint server) {
        hops.add(new Hop(client, server));
        return this;
    }

    static byte[] packet(
            Endpoint from, Endpoint to, int flags, int sequence, int acknowledged, String data, int missing) {
        ByteBuffer segment = ByteBuffer.allocate(32 + data.length())
                .putShort((short) from.port())
                .putShort((short) to.port())
                .putInt(sequence)
                .putInt((flags & Packet.ACK) == 0 ? 0 : acknowledged)
                .put((byte) 0x80)
                .put((byte) flags)
                .put(32, data.getBytes(ISO_8859_1));
        return Network.ip(from, to, Network.TCP, segment.array(), missing);
    }

    Flow send(boolean fromClient, int flags, String data, int length) {
        int missing = length - data.length();
        for (int i = 0; i < hops.size(); i++) {
            Hop hop = hops.get(fromClient ? i : hops.size() - 1 - i);
            byte[] packet = fromClient
                    ? packet(hop.client(), hop.server(), flags, clientNext, serverNext, data, missing)
                    : packet(hop.server(), hop.client(), flags, serverNext, clientNext, data, missing);
            if (timestamp != 0) {
                timestamp = fromClient ? network.millis() : timestamp;
                int options = packet.length - data.length() - 12;
                ByteBuffer.wrap(packet)
                        .putShort(options - 6, (short) 512)
                        .putInt(options, (flags & Packet.SYN) == 0 ? 0x0101_080a : 0x0103_0307)
                        .putInt(options + (fromClient ? 4 : 8), timestamp);
            }
            network.send(packet, missing);
        }
        int used = length + ((flags & (Packet.SYN | Packet.FIN)) == 0 ? 0 : 1);
        clientNext += fromClient ? used : 0;
        serverNext += fromClient ? 0 : used;
        return this;
    }

    /** From now on, its packets have timestamps, and windows of 64 KiB once they are scaled. */
    Flow withOptions() {
        return acknowledge();
    }

    /** The client sends a packet without data, which the filter drops. */
    Flow acknowledge() {
        timestamp = network.millis();
        return this;
    }

    Flow syn() {
        return send(true, Packet.SYN, "", 0);
    }

    public Flow open() {
        return syn().send(false, Packet.SYN | Packet.ACK, "", 0);
    }

    public Flow ask(String data) {
        return send(true, Packet.ACK, data, data.length());
    }

    public Flow reply(String data) {
        return send(false, Packet.ACK, data, data.length());
    }

    public Flow after(long millis) {
        network.pass(millis);
        return this;
    }

    public Flow clientCloses() {
        return send(true, Packet.FIN | Packet.ACK, "", 0);
    }

    public Flow serverCloses() {
        return send(false, Packet.FIN | Packet.ACK, "", 0);
    }

    public Flow clientResets() {
        return send(true, Packet.RST, "", 0);
    }

    public Flow serverResets() {
        return send(false, Packet.RST | Packet.ACK, "", 0);
    }

    /**
     * The packets of a connection between real programs. A line has the microseconds since the last, {@code >} for the client or
     * {@code <} for the server, and then FIN, RST, or the length and the captured bytes.
     */
    public static List<String> transcript(String name) {
        try (InputStream input =
                Objects.requireNonNull(Flow.class.getResourceAsStream("/calls/" + name + ".txt"), name)) {
            return new String(input.readAllBytes(), ISO_8859_1).lines().toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public Flow play(List<String> transcript) {
        for (String line : transcript) {
            String[] parts = line.split(" ", 4);
            boolean fromClient = parts[1].equals(">");
            network.passMicros(Long.parseLong(parts[0]));
            if (parts.length == 3) {
                send(fromClient, Packet.ACK | (parts[2].equals("FIN") ? Packet.FIN : Packet.RST), "", 0);
            } else {
                send(fromClient, Packet.ACK, unescape(parts[3]), Integer.parseInt(parts[2]));
            }
        }
        return this;
    }

    private static String unescape(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group(1)) {
                            case "r" -> "\r";
                            case "n" -> "\n";
                            case "\\" -> "\\";
                            default -> Character.toString(Integer.parseInt(found.group(1), 16));
                        }));
    }
}
