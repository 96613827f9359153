package io.gossamer.alerting;

import static io.gossamer.notify.template.JsonValues.object;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.gossamer.alerting.match.LabelMatcher;
import io.gossamer.alerting.match.LabelMatcher.Operator;
import io.gossamer.alerting.mute.SilenceRecords;
import io.gossamer.notify.AlertLabels;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.proto.AddSilenceRequest;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.EvidenceRecord;
import io.gossamer.proto.SilenceRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Maps alerts and silences to and from the models of Alertmanager's API v2. */
final class AlertmanagerJson {
    /** The model requires an end for a firing alert. */
    private static final long VALID_MILLIS = Duration.ofMinutes(5).toMillis();

    private AlertmanagerJson() {}

    /** Prometheus treats an empty label as missing. */
    static Map<String, String> labels(AlertRecord alert) {
        Map<String, String> labels = AlertLabels.of(alert);
        labels.values().removeIf(String::isEmpty);
        return labels;
    }

    static JsonObject alert(AlertRecord alert, Collection<String> receivers, String webUrl, long nowMillis) {
        Map<String, String> annotations = new TreeMap<>(Map.of(
                "summary",
                alert.getSummary(),
                "subject",
                alert.getSubject(),
                "description",
                alert.getEvidenceList().stream()
                        .limit(3)
                        .map(EvidenceRecord::getStatement)
                        .collect(Collectors.joining("\n"))));
        annotations.putAll(alert.getDetails().getAnnotationsMap());
        if (alert.hasAcknowledged()) {
            annotations.put("acknowledged_by", alert.getAcknowledged().getBy());
        }
        return object(
                "labels",
                labels(alert),
                "annotations",
                annotations,
                "fingerprint",
                alert.getId(),
                "generatorURL",
                MessageModel.link(webUrl, alert.getId()),
                "receivers",
                receivers.stream().map(name -> object("name", name)).toList(),
                "startsAt",
                time(alert.getFiringAt().getWallUnixMillis()),
                "updatedAt",
                time(nowMillis),
                "endsAt",
                time(nowMillis + VALID_MILLIS),
                "status",
                object(
                        "state",
                        isActive(alert) ? "active" : "suppressed",
                        "silencedBy",
                        listOf(alert.getSilencedBy()),
                        "inhibitedBy",
                        listOf(alert.getInhibitedBy()),
                        "mutedBy",
                        List.of()));
    }

    static boolean isActive(AlertRecord alert) {
        return alert.getSilencedBy().isEmpty() && alert.getInhibitedBy().isEmpty();
    }

    private static List<String> listOf(String value) {
        return value.isEmpty() ? List.of() : List.of(value);
    }

    static JsonObject silence(SilenceRecord silence, long stateNanos) {
        String inactive = SilenceRecords.isExpired(silence, stateNanos) ? "expired" : "pending";
        return object(
                "id",
                silence.getId(),
                "createdBy",
                silence.getBy(),
                "comment",
                silence.getComment(),
                "status",
                object("state", SilenceRecords.isActive(silence, stateNanos) ? "active" : inactive),
                "startsAt",
                time(SilenceRecords.startUnixMillis(silence)),
                "endsAt",
                time(silence.getEndsAt().getWallUnixMillis()),
                "updatedAt",
                time(silence.getStartsAt().getWallUnixMillis()),
                "matchers",
                matchers(silence).stream()
                        .map(matcher -> object(
                                "name",
                                matcher.name(),
                                "value",
                                matcher.value(),
                                "isRegex",
                                matcher.isRegex(),
                                "isEqual",
                                !matcher.isNegative()))
                        .toList());
    }

    static List<LabelMatcher> matchers(SilenceRecord silence) {
        return SilenceRecords.matchers(silence).all().stream()
                .map(LabelMatcher::withoutPrefix)
                .toList();
    }

    /** Throws IllegalArgumentException with a message for the client. */
    static AddSilenceRequest request(JsonObject silence, long nowMillis) {
        long start = silence.has("startsAt") ? Math.max(nowMillis, millis(silence, "startsAt")) : nowMillis;
        long end = millis(silence, "endsAt");
        if (end <= start) {
            throw new IllegalArgumentException("endsAt must be after startsAt and in the future");
        }
        if (!(silence.get("matchers") instanceof JsonArray matchers)) {
            throw new IllegalArgumentException("matchers must be a list");
        }
        AddSilenceRequest.Builder request = AddSilenceRequest.newBuilder()
                .setBy(text(silence, "createdBy"))
                .setComment(text(silence, "comment"))
                .setDelaySeconds((start - nowMillis) / 1e3)
                .setForSeconds((end - start) / 1e3);
        for (JsonElement element : matchers) {
            if (!(element instanceof JsonObject matcher)) {
                throw new IllegalArgumentException("each matcher must be an object");
            }
            request.addExpressions(
                    new LabelMatcher(text(matcher, "name"), operator(matcher), text(matcher, "value")).toString());
        }
        return request.build();
    }

    private static Operator operator(JsonObject matcher) {
        boolean negative = text(matcher, "isEqual").equals("false");
        if (text(matcher, "isRegex").equals("true")) {
            return negative ? Operator.NOT_MATCHES : Operator.MATCHES;
        }
        return negative ? Operator.NOT_EQUAL : Operator.EQUAL;
    }

    /** Empty if the field is missing. */
    static String text(JsonObject object, String name) {
        return object.get(name) instanceof JsonPrimitive value ? value.getAsString() : "";
    }

    private static long millis(JsonObject object, String name) {
        try {
            return OffsetDateTime.parse(text(object, name)).toInstant().toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException wrong) {
            throw new IllegalArgumentException(name + " must be an RFC 3339 time", wrong);
        }
    }

    static String time(long unixMillis) {
        return Instant.ofEpochMilli(unixMillis).toString();
    }
}
