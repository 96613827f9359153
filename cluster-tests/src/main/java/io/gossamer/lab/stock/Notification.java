package io.gossamer.lab.stock;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.gossamer.notify.Message;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.text.Escape;
import java.time.Instant;
import java.util.List;

/**
 * An alert as a receiver was told it, and when, in wall-clock milliseconds.
 *
 * @param text the default message, with its title
 */
public record Notification(long atMs, AlertRecord alert, String text) {
    private static final MessageTemplate MESSAGE = new MessageTemplate(MessageTemplate.DEFAULT_MESSAGE, Escape::line);
    private static final int TEXT_MAX = 4_000;

    private static final JsonFormat.Parser JSON = JsonFormat.parser().ignoringUnknownFields();

    public static String textOf(AlertNotification sent) {
        return MESSAGE.render(new MessageModel(Message.of(sent), "https://gossamer.example"), TEXT_MAX);
    }

    /** The line of the message that names the cause. An alert that has none names it in its title. */
    public String causeLine() {
        return text.lines()
                .filter(line -> line.startsWith("Likely cause: ") || line.startsWith("Cause unclear"))
                .findFirst()
                .orElseGet(() -> text.lines().findFirst().orElse(""));
    }

    /** The alerts in a webhook's body, each with its {@code cause} if it has one. */
    public static List<Notification> parse(long atMs, String body) {
        JsonObject document = JsonParser.parseString(body).getAsJsonObject();
        List<JsonElement> alerts =
                document.has("alerts") ? document.getAsJsonArray("alerts").asList() : List.of(document);
        return alerts.stream().map(alert -> of(atMs, alert.getAsJsonObject())).toList();
    }

    private static Notification of(long atMs, JsonObject json) {
        try {
            AlertNotification.Builder sent = AlertNotification.newBuilder();
            JSON.merge(json.toString(), sent);
            AlertRecord.Builder alert = AlertRecord.newBuilder()
                    .setId(sent.getAlertId())
                    .setRule(sent.getRule())
                    .setPhase(sent.getStatus().equals("firing") ? AlertPhase.PHASE_FIRING : AlertPhase.PHASE_RESOLVED)
                    .setSeverity(sent.getSeverity())
                    .setSubject(sent.getSubject())
                    .setSummary(sent.getSummary())
                    .putAllLabels(sent.getLabelsMap());
            if (sent.hasCause()) {
                alert.setCause(sent.getCause());
            }
            if (!sent.getStartsAt().isEmpty()) {
                alert.getFiringAtBuilder()
                        .setWallUnixMillis(Instant.parse(sent.getStartsAt()).toEpochMilli());
            }
            if (!sent.getEndsAt().isEmpty()) {
                alert.getResolvedAtBuilder()
                        .setWallUnixMillis(Instant.parse(sent.getEndsAt()).toEpochMilli());
            }
            return new Notification(atMs, alert.build(), textOf(sent.build()));
        } catch (InvalidProtocolBufferException invalid) {
            throw new IllegalArgumentException("not a webhook notification: " + invalid.getMessage(), invalid);
        }
    }

    public boolean isFiring() {
        return alert.getPhase() == AlertPhase.PHASE_FIRING;
    }
}
