package io.gossamer.alerting.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.proto.AlertNotification;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

/** A receiver that keeps what it is sent. */
final class Inbox implements Notifier {
    /**
     * One alert in one message.
     *
     * @param wakes whether it is the alert's first message, or raises its severity
     * @param text all words in which this and the alert's earlier messages name somebody
     */
    record Entry(int second, AlertNotification alert, boolean wakes, String text) {
        boolean isFiring() {
            return Message.isFiring(alert);
        }

        boolean isCritical() {
            return alert.getSeverity().equals("critical");
        }

        @Override
        public String toString() {
            return "%.4s %s %s %s: %s"
                    .formatted(
                            alert.getAlertId(),
                            wakes ? "PAGE" : isFiring() ? "update" : "resolved",
                            alert.getSeverity(),
                            alert.getRule(),
                            alert.getSummary());
        }
    }

    final List<Entry> entries = new ArrayList<>();

    private final Map<String, Entry> open = new LinkedHashMap<>();
    private final String name;
    private final Scenario scenario;
    private final IntSupplier clock;

    Inbox(String name, Scenario scenario, IntSupplier clock) {
        this.name = name;
        this.scenario = scenario;
        this.clock = clock;
    }

    List<Entry> pages() {
        return entries.stream().filter(Entry::wakes).toList();
    }

    Set<String> openIds() {
        return open.keySet();
    }

    boolean hasOpenAlerts() {
        return !open.isEmpty();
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
        return sendGroup(Message.of(alert));
    }

    @Override
    public CompletableFuture<Delivery> sendGroup(Message message) {
        int second = clock.getAsInt();
        if (scenario.breakdowns.stream()
                .anyMatch(each -> each.receiver().equals(name) && each.period().has(second))) {
            return CompletableFuture.completedFuture(Delivery.failed("status 503"));
        }
        for (AlertNotification alert : message.changed()) {
            assertThat(alert.getSummary().replaceFirst("^(Now|Also,) ", "").split("; |\\.( |$)", -1))
                    .as("the clauses of a summary")
                    .doesNotHaveDuplicates();
            Entry earlier = open.remove(alert.getAlertId());
            boolean firing = Message.isFiring(alert);
            Entry entry = new Entry(
                    second,
                    alert,
                    firing && (earlier == null || Message.level(alert) > Message.level(earlier.alert())),
                    (earlier == null ? "" : earlier.text()) + " " + alert.getSubject() + " " + alert.getSummary() + " "
                            + alert.getCause().getAffectedServicesList());
            entries.add(entry);
            if (firing) {
                open.put(alert.getAlertId(), entry);
            }
        }
        return CompletableFuture.completedFuture(new Delivery.Delivered());
    }

    @Override
    public void close() {
        // holds nothing
    }
}
