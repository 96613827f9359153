package io.gossamer.host.databases;

import io.gossamer.config.GossamerConfig;
import io.gossamer.host.resources.Conditions;
import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.Phrases;
import io.gossamer.proto.Database;
import java.util.Optional;
import java.util.stream.Stream;

/** The alerts about one database. */
final class DatabaseRules {
    private DatabaseRules() {}

    /** While it cannot be read, its alerts stay as they are. */
    static void judge(Database database, Conditions conditions, GossamerConfig config) {
        String id = database.getSocket();
        String subject = subject(database);
        Stream.of(HostRule.values()).filter(HostRule::isOfDatabases).forEach(rule -> {
            if (!database.hasConnections()) {
                conditions.keep(rule, id);
                return;
            }
            trouble(rule, database, config)
                    .ifPresent(text -> conditions.holds(
                            rule,
                            id,
                            rule.parameter(config, "sustain_seconds"),
                            () -> rule.condition(id, subject, subject + " " + text)));
        });
    }

    static String subject(Database database) {
        return database.getName() + " on " + database.getNode();
    }

    private static Optional<String> trouble(HostRule rule, Database database, GossamerConfig config) {
        return switch (rule) {
            case DATABASE_REPLICA -> replica(database.getReplica(), rule.parameter(config, "lag_seconds"));
            case DATABASE_SLOT ->
                Optional.of(database.getSlot())
                        .filter(slot -> slot.getRetainedBytes() >= rule.parameter(config, "retained_bytes"))
                        .map(slot -> "retains " + Phrases.bytes((double) slot.getRetainedBytes()) + " of WAL for the "
                                + (slot.getActive() ? "" : "unused ") + "replication slot " + slot.getName());
            case DATABASE_CONNECTIONS ->
                Optional.of(database)
                        .filter(each -> each.getConnections()
                                >= rule.parameter(config, "used_ratio") * each.getConnectionsLimit())
                        .map(DatabaseRules::connections);
            case DATABASE_TRANSACTION_IDS ->
                Optional.of(database.getTransactionIdsUsed())
                        .filter(used -> used >= rule.parameter(config, "used_ratio"))
                        .map(used -> "has used " + Phrases.percent(used)
                                + " of its transaction ids, and will refuse writes when they run out");
            default -> throw new IllegalArgumentException(rule + " is not about databases");
        };
    }

    private static Optional<String> replica(Database.Replica replica, double lagSecondsMax) {
        return switch (replica.getState()) {
            case "broken" ->
                Optional.of("is a replica that "
                        + (replica.getError() == 0
                                ? "is not connected to its primary"
                                : "fails with error " + replica.getError()));
            case "paused" -> Optional.of("is a replica that has been paused");
            default ->
                Optional.of(replica.getLagSeconds())
                        .filter(lag -> lag >= lagSecondsMax)
                        .map(lag -> "is a replica that is " + Phrases.duration(lag) + " behind its primary");
        };
    }

    /** Completes "The server …". */
    static String connections(Database database) {
        return "has " + database.getConnections() + " of its " + database.getConnectionsLimit() + " connections in use"
                + database.getClientsList().stream()
                        .findFirst()
                        .map(most -> "; the user " + most.getUser() + " from " + most.getAddress() + " holds "
                                + most.getConnections())
                        .orElse("");
    }
}
