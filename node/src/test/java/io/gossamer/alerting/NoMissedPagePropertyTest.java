package io.gossamer.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.control.Commands;
import io.gossamer.control.TestCommands;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random alerts, inhibit rules, silences and routes: somebody is told of every unsilenced alert, or of something that inhibits it. */
@Tag("slow")
class NoMissedPagePropertyTest {

    private static final int KINDS = 5;
    private static final int ROUNDS = 8;
    /** Longer than the group timers and a new leader's wait. */
    private static final int SETTLE_SECONDS = 12;

    private static final List<String> DESTINATIONS =
            List.of("receiver: a", "receiver: b", "receiver: nobody", "receiver: b, mute_time_intervals: [always]");

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("seeds", 60));
    }

    /** Kinds are inhibited by kinds; -1 stands for any. */
    private record Rule(int source, int target, boolean sameRack) {
        String yaml() {
            return "{source_matchers: [kind=k%d], target_matchers: ['%s'], equal: [%s]}"
                    .formatted(source, target < 0 ? "kind=~k.*" : "kind=k" + target, sameRack ? "rack" : "");
        }

        boolean inhibits(AlertRecord from, AlertRecord to) {
            return kind(from) == source
                    && (target < 0 ? kind(to) != source : kind(to) == target && target != source)
                    && (!sameRack || from.getLabelsOrThrow("rack").equals(to.getLabelsOrThrow("rack")));
        }
    }

    private static int kind(AlertRecord alert) {
        return alert.getLabelsOrThrow("kind").charAt(1) - '0';
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void somebodyIsToldOfEachAlertOrOfWhatInhibitsIt(int seed) throws Exception {
        Random random = new Random(seed * 7_919L);
        List<Rule> rules = IntStream.range(0, 2 + random.nextInt(7))
                .mapToObj(i -> new Rule(random.nextInt(KINDS), random.nextInt(KINDS + 1) - 1, random.nextBoolean()))
                .toList();
        List<Integer> destinations = IntStream.range(0, KINDS)
                .mapToObj(kind -> random.nextInt(random.nextBoolean() ? 2 : DESTINATIONS.size()))
                .toList();
        NotificationWorld world = world(rules, destinations, random.nextBoolean() ? "rule" : "kind");

        for (int round = 0; round < ROUNDS; round++) {
            for (int event = random.nextInt(6); event >= 0; event--) {
                disturb(world, random);
                world.runUntil(world.second() + random.nextInt(3));
            }
            world.runUntil(world.second() + SETTLE_SECONDS);

            Map<String, AlertRecord> open = world.state.view().open();
            Set<String> told = world.messages.values().stream()
                    .flatMap(List::stream)
                    .flatMap(message -> message.changed().stream())
                    .map(AlertNotification::getAlertId)
                    .collect(Collectors.toSet());
            for (AlertRecord alert : open.values()) {
                String where = "seed %d, round %d, %s, %s".formatted(seed, round, alert.getKey(), rules);
                if (alert.getSilencedBy().isEmpty() && destinations.get(kind(alert)) < 2) {
                    assertThat(chain(alert, open, rules, where)).as(where).containsAnyElementsOf(told);
                }
                if (alert.getInhibitedBy().isEmpty()) {
                    assertThat(open.values())
                            .as("%s: a source that was sent inhibits it, unless they form a cycle", where)
                            .noneMatch(source -> told.contains(source.getId())
                                    && source.getInhibitedBy().isEmpty()
                                    && rules.stream().anyMatch(rule -> rule.inhibits(source, alert))
                                    && !leadsTo(alert, source, open.values(), rules));
                }
            }
            for (int second = 0; second < 3; second++) {
                world.runUntil(world.second() + 1);
                world.state
                        .view()
                        .open()
                        .forEach((id, alert) -> assertThat(alert.getInhibitedBy())
                                .as("seed %d: the inhibitor of %s is stable", seed, alert.getKey())
                                .isEqualTo(open.get(id).getInhibitedBy()));
            }
        }
    }

    /** The alert and its inhibitors, each of which a rule must justify. */
    private static List<String> chain(
            AlertRecord alert, Map<String, AlertRecord> open, List<Rule> rules, String where) {
        List<String> ids = new ArrayList<>(List.of(alert.getId()));
        for (AlertRecord next = alert; !next.getInhibitedBy().isEmpty(); next = open.get(next.getInhibitedBy())) {
            AlertRecord target = next;
            assertThat(ids).as(where).doesNotContain(target.getInhibitedBy());
            assertThat(rules).as(where).anyMatch(rule -> rule.inhibits(open.get(target.getInhibitedBy()), target));
            ids.add(target.getInhibitedBy());
        }
        return ids;
    }

    private static boolean leadsTo(AlertRecord from, AlertRecord to, Collection<AlertRecord> all, List<Rule> rules) {
        List<AlertRecord> reached = new ArrayList<>(List.of(from));
        for (int i = 0; i < reached.size(); i++) {
            AlertRecord source = reached.get(i);
            all.stream()
                    .filter(target ->
                            !reached.contains(target) && rules.stream().anyMatch(rule -> rule.inhibits(source, target)))
                    .forEach(reached::add);
        }
        return reached.contains(to);
    }

    private static NotificationWorld world(List<Rule> rules, List<Integer> destinations, String groupBy)
            throws Exception {
        String routes = IntStream.range(0, KINDS)
                .mapToObj(kind -> "{matchers: [kind=k" + kind + "], " + DESTINATIONS.get(destinations.get(kind)) + "}")
                .collect(Collectors.joining(", "));
        return new NotificationWorld(
                "receivers",
                "[{name: a, type: plugin}, {name: b, type: plugin}, {name: nobody}]",
                "time_intervals",
                "[{name: always, time_intervals: [{weekdays: [monday]}]}]",
                "route",
                "{receiver: a, group_by: [%s], group_wait: 2s, group_interval: 3s, routes: [%s]}"
                        .formatted(groupBy, routes),
                "inhibit_rules",
                rules.stream().map(Rule::yaml).toList().toString());
    }

    private static void disturb(NotificationWorld world, Random random) {
        String kind = "k" + random.nextInt(KINDS);
        String rack = "r" + random.nextInt(2);
        int event = random.nextInt(12);
        if (event == 0) {
            world.failOver();
        } else if (event == 1) {
            String id = "s" + random.nextLong();
            world.commit(
                    stamp -> TestCommands.addSilence(stamp, id, Map.of("kind", kind), 3_600_000_000_000L, "me", ""));
        } else if (event == 2) {
            world.state
                    .view()
                    .silences()
                    .keySet()
                    .forEach(id -> world.commit(stamp -> Commands.expireSilence(stamp, id)));
        } else if (event < 5) {
            world.faults.remove(kind + rack);
        } else {
            world.faults.put(kind + rack, Map.of("kind", kind, "rack", rack));
        }
    }
}
