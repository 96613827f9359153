package io.gossamer.notify.monitoring;

import static io.gossamer.notify.template.JsonValues.object;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.AlertLabels;
import io.gossamer.notify.Message;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.proto.AlertNotification;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Posts alerts to Alertmanager's API v2. As with Prometheus, they expire after four missed refreshes. */
public final class AlertmanagerNotifier extends StateNotifier {
    public static final ReceiverType TYPE =
            ReceiverType.http("alertmanager", AlertmanagerNotifier::new, ReceiverSettings.REFRESH);

    /** Enough to isolate one rejected alert among all that can be open. */
    private static final int REQUESTS_MAX = 25;

    private final HttpReceiver http;

    private AlertmanagerNotifier(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        super(settings, context);
        http = new HttpReceiver(
                settings, context, HttpReceiver.endingIn(settings.get(HttpReceiver.URL), "/api/v2/alerts"));
    }

    @Override
    protected Delivery deliver(Message message) {
        Deque<List<AlertNotification>> parts = new ArrayDeque<>();
        parts.add(Stream.concat(message.changed().stream(), message.unchanged().stream())
                .toList());
        Delivery outcome = new Delivery.Delivered();
        for (int requests = 1; !parts.isEmpty(); requests++) {
            List<AlertNotification> part = parts.remove();
            JsonArray alerts = new JsonArray();
            part.forEach(alert -> alerts.add(postable(alert)));
            Delivery delivery = http.post(alerts);
            if (delivery instanceof Delivery.Failed) {
                return delivery;
            }
            // Alertmanager keeps the valid alerts of a request, but a compatible service or a proxy may reject them all
            // for one.
            if (delivery instanceof Delivery.Refused
                    && part.size() > 1
                    && requests + parts.size() + 2 <= REQUESTS_MAX) {
                parts.add(part.subList(0, part.size() / 2));
                parts.add(part.subList(part.size() / 2, part.size()));
            } else if (delivery instanceof Delivery.Refused) {
                outcome = delivery;
            }
        }
        return outcome;
    }

    private JsonObject postable(AlertNotification alert) {
        Map<String, String> labels = new TreeMap<>(Map.of("cluster", alert.getCluster()));
        AlertLabels.of(alert).forEach((name, value) -> labels.put(validName(name), value));
        labels.put("severity", alert.getLabelsOrDefault("rule_severity", alert.getSeverity()));
        Map<String, String> annotations = new TreeMap<>(Map.of(
                "summary",
                alert.getSummary(),
                "headline",
                MessageModel.headline(alert),
                "subject",
                alert.getSubject(),
                "description",
                String.join("\n", alert.getEvidenceList())));
        alert.getAnnotationsMap().forEach((name, text) -> annotations.put(validName(name), text));
        labels.values().removeIf(String::isEmpty);
        Instant start = Instant.parse(alert.getStartsAt());
        Instant end = Message.isFiring(alert)
                ? Instant.ofEpochMilli(context.unixMillis().getAsLong()).plus(refresh.multipliedBy(4))
                : Instant.parse(alert.getEndsAt());
        // The two times may come from different leaders' clocks, and Alertmanager rejects an end before the start.
        return object(
                "labels",
                labels,
                "startsAt",
                (end.isBefore(start) ? end : start).toString(),
                "endsAt",
                end.toString(),
                "annotations",
                annotations,
                "generatorURL",
                MessageModel.link(context.webUrl().get(), alert.getAlertId()));
    }

    private static String validName(String name) {
        return name.replaceAll("\\W|^(?=\\d)", "_");
    }
}
