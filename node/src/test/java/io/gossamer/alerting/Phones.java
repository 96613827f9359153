package io.gossamer.alerting;

import io.gossamer.notify.Message;
import io.gossamer.notify.MultiRecipientNotifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.proto.AlertNotification;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A receiver with several recipients, each of which remembers the last state that it was told of every alert. */
final class Phones implements MultiRecipientNotifier {

    /** By recipient and alert id: the alert's subject and status. */
    final Map<String, Map<String, AlertNotification>> known;

    final Map<String, Supplier<CompletableFuture<Delivery>>> faults;
    final List<String> attempts = new ArrayList<>();

    private final String name;
    private final List<String> recipients;

    Phones(String name, String... recipients) {
        this(name, List.of(recipients), new HashMap<>(), new HashMap<>());
    }

    private Phones(
            String name,
            List<String> recipients,
            Map<String, Map<String, AlertNotification>> known,
            Map<String, Supplier<CompletableFuture<Delivery>>> faults) {
        this.name = name;
        this.recipients = recipients;
        this.known = known;
        this.faults = faults;
    }

    Phones renamed(String other) {
        return new Phones(other, recipients, known, faults);
    }

    List<String> firing(String recipient) {
        return known.getOrDefault(recipient, Map.of()).values().stream()
                .filter(Message::isFiring)
                .map(AlertNotification::getSubject)
                .toList();
    }

    @Override
    public Map<String, CompletableFuture<Delivery>> sendTo(Message message, List<String> to) {
        Map<String, CompletableFuture<Delivery>> results = new HashMap<>();
        for (String recipient : to) {
            attempts.add(recipient + " " + new MessageModel(message, "").title());
            results.put(
                    recipient,
                    faults.getOrDefault(recipient, () -> CompletableFuture.completedFuture(new Delivery.Delivered()))
                            .get()
                            .thenApply(result -> {
                                if (result instanceof Delivery.Delivered) {
                                    message.changed()
                                            .forEach(alert -> known.computeIfAbsent(recipient, first -> new TreeMap<>())
                                                    .put(alert.getAlertId(), alert));
                                }
                                return result;
                            }));
        }
        return results;
    }

    @Override
    public List<String> recipients() {
        return recipients;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean sendsResolved() {
        return true;
    }

    @Override
    public CompletableFuture<Delivery> send(AlertNotification alert) {
        throw new AssertionError("recipients are addressed one by one");
    }

    @Override
    public void close() {
        // holds nothing
    }
}
