package io.gossamer.alerting.route;

import io.gossamer.proto.AlertRecordOrBuilder;
import io.gossamer.proto.NotificationRecord;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Recognises a renamed receiver by its address. An alert's records keep the name that they began with, so its groups, threads and
 * incidents continue.
 *
 * @param destinations the digest of each configured receiver's address, by name
 */
public record ReceiverNames(SortedMap<String, String> destinations) {

    public static final ReceiverNames NONE = new ReceiverNames(new TreeMap<>());

    /** Empty if the receiver has no address. */
    public String destination(String receiver) {
        return destinations.getOrDefault(receiver, "");
    }

    /** The name under which this alert's records for a configured receiver stand. */
    public String recordedAs(AlertRecordOrBuilder alert, String receiver) {
        String destination = destination(receiver);
        String former = receiver;
        for (NotificationRecord record : alert.getNotificationsList()) {
            if (record.getReceiver().equals(receiver)) {
                return receiver;
            }
            if (former.equals(receiver)
                    && !destination.isEmpty()
                    && record.getDestination().equals(destination)
                    && !destinations.containsKey(record.getReceiver())) {
                former = record.getReceiver();
            }
        }
        return former.equals(receiver) || receiver.equals(heir(alert, destination)) ? former : receiver;
    }

    /** The present name of a record's receiver; the recorded one if no configured receiver continues it. */
    public String owner(AlertRecordOrBuilder alert, NotificationRecord record) {
        if (record.getDestination().isEmpty() || destinations.containsKey(record.getReceiver())) {
            return record.getReceiver();
        }
        String heir = heir(alert, record.getDestination());
        return !heir.isEmpty() && recordedAs(alert, heir).equals(record.getReceiver()) ? heir : record.getReceiver();
    }

    /** The first receiver with this address that has no records of its own. */
    private String heir(AlertRecordOrBuilder alert, String destination) {
        return destinations.keySet().stream()
                .filter(name -> destination(name).equals(destination)
                        && alert.getNotificationsList().stream()
                                .noneMatch(record -> record.getReceiver().equals(name)))
                .findFirst()
                .orElse("");
    }
}
