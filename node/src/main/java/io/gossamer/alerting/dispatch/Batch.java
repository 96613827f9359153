package io.gossamer.alerting.dispatch;

import io.gossamer.notify.Digest;
import io.gossamer.notify.Message;
import io.gossamer.notify.NotifyDriver;
import io.gossamer.proto.AlertNotification;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A message, and the outbox records that its delivery settles. */
record Batch(Message message, List<Duty> duties) {

    /** An alert that began and ended since the last message appears once, as resolved. */
    static Batch of(List<GroupPlan> plans, Message.Kind kind, List<OutboxEntry> all, NotifyDriver.Sender sender) {
        Map<String, AlertNotification> active = new TreeMap<>();
        active(all, sender).forEach(alert -> active.put(alert.getAlertId(), alert));
        List<Duty> duties = new ArrayList<>();
        List<Message.Group> groups = new ArrayList<>();
        Set<String> threads = new TreeSet<>();
        SortedSet<String> keys = new TreeSet<>();
        for (GroupPlan plan : plans) {
            Map<String, AlertNotification> changed = new TreeMap<>();
            for (OutboxEntry entry : plan.due()) {
                Duty duty = entry.duty();
                if (entry.isOvertaken() && entry.resolved() != null) {
                    duties.add(duty);
                    duty = new Duty(entry.alert(), entry.resolved());
                }
                duties.add(duty);
                AlertNotification alert = duty.notification(sender);
                changed.put(alert.getAlertId(), alert);
                keys.add(alert.getIdempotencyKey());
                active.compute(alert.getAlertId(), (id, before) -> Message.isFiring(alert) ? alert : null);
                if (entry.reported() || !OutboxEntry.isQueued(entry.firing())) {
                    threads.add(
                            entry.firing().getThread().isEmpty()
                                    ? alert.getAlertId() + "-firing"
                                    : entry.firing().getThread());
                }
            }
            List<OutboxEntry> others = plan.entries().stream()
                    .filter(entry -> !changed.containsKey(entry.alert().getId()))
                    .toList();
            groups.add(new Message.Group(plan.key(), List.copyOf(changed.values()), active(others, sender)));
        }
        String key = keys.size() == 1 ? keys.first() : Digest.of(keys.toString());
        threads.remove(key);
        return new Batch(
                new Message(key, kind, sender, groups, List.copyOf(active.values()), List.copyOf(threads)), duties);
    }

    /** One record, for an immediate channel. */
    static Batch single(OutboxEntry entry, NotifyDriver.Sender sender) {
        return new Batch(
                Message.of(entry.duty().notification(new NotifyDriver.Sender(sender.cluster(), sender.nodeName()))),
                List.of(entry.duty()));
    }

    List<String> groups() {
        return message.groups().stream().map(Message.Group::key).toList();
    }

    /** Restates {@code own}, the alerts that this node is responsible for, and the resolutions of {@code ended}. */
    static Batch refresh(
            List<OutboxEntry> own, List<OutboxEntry> ended, List<OutboxEntry> all, NotifyDriver.Sender sender) {
        Message.Group group = new Message.Group(
                "refresh",
                ended.stream().map(entry -> entry.duty().notification(sender)).toList(),
                active(own, sender));
        return new Batch(
                new Message("refresh", Message.Kind.REFRESH, sender, List.of(group), active(all, sender), List.of()),
                List.of());
    }

    static List<AlertNotification> active(List<OutboxEntry> entries, NotifyDriver.Sender sender) {
        return entries.stream()
                .filter(OutboxEntry::isStated)
                .map(entry -> new Duty(entry.alert(), entry.firing()).notification(sender))
                .toList();
    }
}
