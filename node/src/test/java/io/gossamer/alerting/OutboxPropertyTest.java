package io.gossamer.alerting;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Recipients fail in every way while alerts come and go, the receiver is reloaded and renamed, leaders change and outcomes are lost. */
@Tag("slow")
class OutboxPropertyTest {

    private static final List<String> UNRELIABLE = List.of("r1", "r2", "r3");
    private static final int CHAOS_SECONDS = 400;
    /** The group's timers, a new leader's wait and lost proposals. A failing recipient's back-off and hangs are all longer. */
    private static final int DELAY_SECONDS_MAX = 45;

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("seeds", 8));
    }

    private static String[] settings(String name, long seed) {
        return new String[] {
            "receivers", "[{name: " + name + ", type: plugin, plugin: phones}]",
            "route",
                    "{receiver: " + name + ", group_by: [" + (seed % 2 == 0 ? "zone" : "rule")
                            + "], group_wait: 2s, group_interval: 5s, repeat_interval: 90s}"
        };
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyHealthyRecipientLearnsEachAlertsTrueStateWithoutWaitingForAnother(int seed) throws Exception {
        Random random = new Random(seed);
        NotificationWorld world = new NotificationWorld(settings("a", seed));
        Phones phones = new Phones("a", "r1", "healthy", "r2", "r3", "refused");
        phones.faults.put("refused", () -> completedFuture(new Delivery.Refused("no such number")));
        world.notifiers.putAll(Map.of("a", phones, "b", phones.renamed("b")));
        world.failOver();
        world.commits = outcome -> random.nextInt(20) > 0;
        Map<String, Integer> changedAt = new HashMap<>();
        List<CompletableFuture<Delivery>> hanging = new ArrayList<>();

        while (world.second() < CHAOS_SECONDS) {
            int event = random.nextInt(100);
            if (event < 12) {
                String host = "h" + random.nextInt(10);
                if (world.faults.remove(host) == null) {
                    world.faults.put(host, Map.of("zone", "z" + host.hashCode() % 3));
                }
                changedAt.put(host, world.second());
            } else if (event < 17) {
                breakOrRepair(phones, UNRELIABLE.get(random.nextInt(UNRELIABLE.size())), random, hanging);
            } else if (event < 19) {
                world.reload(settings(random.nextBoolean() ? "a" : "b", seed));
            } else if (event < 21) {
                world.failOver();
            }
            world.runUntil(world.second() + 1);
            changedAt.forEach((host, second) -> {
                if (world.second() - second > DELAY_SECONDS_MAX) {
                    assertThat(Collections.frequency(phones.firing("healthy"), host))
                            .as("seed %d, second %d: %s", seed, world.second(), host)
                            .isEqualTo(world.faults.containsKey(host) ? 1 : 0);
                }
            });
        }

        UNRELIABLE.forEach(phones.faults::remove);
        hanging.forEach(result -> result.complete(Delivery.failed("timed out")));
        world.runUntil(CHAOS_SECONDS + 400);
        for (String recipient : List.of("healthy", "r1", "r2", "r3")) {
            assertThat(phones.firing(recipient).stream()
                            .filter(subject -> subject.startsWith("h"))
                            .toList())
                    .as("seed %d: %s", seed, recipient)
                    .containsExactlyInAnyOrderElementsOf(world.faults.keySet());
        }
        assertThat(world.state.view().resolved())
                .flatExtracting(AlertRecord::getNotificationsList)
                .allMatch(record ->
                        record.getState() != NotificationState.NOTIFICATION_QUEUED && record.getPendingCount() == 0);
    }

    private static void breakOrRepair(
            Phones phones, String recipient, Random random, List<CompletableFuture<Delivery>> hanging) {
        switch (random.nextInt(5)) {
            case 0 -> phones.faults.put(recipient, () -> completedFuture(Delivery.failed("greylisted")));
            case 1 ->
                phones.faults.put(
                        recipient,
                        () -> completedFuture(new Delivery.Failed("throttled", Optional.of(Duration.ofMinutes(3)))));
            case 2 ->
                phones.faults.put(recipient, () -> {
                    hanging.add(new CompletableFuture<>());
                    return hanging.get(hanging.size() - 1);
                });
            case 3 ->
                phones.faults.put(
                        recipient,
                        () -> completedFuture(
                                random.nextBoolean() ? new Delivery.Delivered() : Delivery.failed("flaky")));
            default -> phones.faults.remove(recipient);
        }
    }
}
