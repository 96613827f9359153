package io.gossamer.notify.monitoring;

import static io.gossamer.notify.template.JsonValues.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Message;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.notify.receiver.TcpServer;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.proto.AlertNotification;
import io.gossamer.text.Escape;
import io.gossamer.text.Url;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;

/** Sends values to the trapper items of {@code config/zabbix-template.yaml} with Zabbix's sender protocol. */
public final class ZabbixNotifier extends StateNotifier {
    private static final ConfigKey<Url> SERVER = ConfigKey.field("server", ReceiverSettings.serverUrl("zabbix"));
    private static final ConfigKey<String> HOST = ConfigKey.field("host", Scalars.line(), "gossamer");

    public static final ReceiverType TYPE =
            new ReceiverType("zabbix", List.of(SERVER, HOST, ReceiverSettings.REFRESH), ZabbixNotifier::new);

    private static final byte[] MAGIC = {'Z', 'B', 'X', 'D', 1};
    private static final int HEADER_BYTES = 13;
    private static final int REPLY_BYTES_MAX = 65_536;

    /** The template's triggers parse the first three words. */
    private static final String EVENT =
            "{{state}} {{severity}} {{alertId}} {{rule}} {{subject}}: {{summary}} (since {{since}}) {{link}}";

    private final TcpServer server;
    private final String host;
    private final MessageTemplate event = new MessageTemplate(EVENT, Escape::line);

    private ZabbixNotifier(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        super(settings, context);
        server = TcpServer.of(settings.get(SERVER), 10051, timeout);
        host = settings.get(HOST);
    }

    @Override
    protected Delivery deliver(Message message) throws IOException {
        JsonArray values = new JsonArray();
        for (AlertNotification alert : message.changed()) {
            values.add(value(
                    "gossamer.alert",
                    event.render(model(message.about(List.of(alert))).variables())));
        }
        values.add(value("gossamer.firing", message.active().size()));
        values.add(value(
                "gossamer.severity",
                message.active().stream().mapToInt(Message::level).max().orElse(0)));
        JsonObject reply = exchange(object("request", "sender data", "data", values));
        String info = reply.has("info")
                ? reply.get("info").getAsString().replaceFirst("; seconds spent.*", "")
                : reply.toString();
        if (info.contains("failed: 0;")) {
            return new Delivery.Delivered();
        }
        String error = "Zabbix rejected values (" + info + "); check that host '" + host
                + "' exists and has the Gossamer template";
        // After a partial success, a retry would open the same problems again.
        return info.matches("processed: [1-9].*") ? new Delivery.Refused(error) : Delivery.failed(error);
    }

    private JsonObject value(String key, Object value) {
        return object("host", host, "key", key, "value", value.toString());
    }

    private JsonObject exchange(JsonObject request) throws IOException {
        byte[] body = request.toString().getBytes(UTF_8);
        try (Socket socket = server.connect()) {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(HEADER_BYTES + body.length)
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .put(MAGIC)
                            .putLong(body.length)
                            .put(body)
                            .array());
            byte[] header = socket.getInputStream().readNBytes(HEADER_BYTES);
            if (header.length < HEADER_BYTES || !Arrays.equals(Arrays.copyOf(header, MAGIC.length), MAGIC)) {
                throw new IOException("the server did not answer with the Zabbix protocol");
            }
            long length = Integer.toUnsignedLong(
                    ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getInt(MAGIC.length));
            return JsonParser.parseString(new String(
                            socket.getInputStream().readNBytes((int) Math.min(length, REPLY_BYTES_MAX)), UTF_8))
                    .getAsJsonObject();
        }
    }
}
