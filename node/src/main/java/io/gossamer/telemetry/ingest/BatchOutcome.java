package io.gossamer.telemetry.ingest;

import io.gossamer.telemetry.clean.Cleaner;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What became of the records of one request, by service. Not thread-safe. */
final class BatchOutcome implements Cleaner.Listener {
    static final String DUPLICATE = "duplicate";

    /** The counts of one service. */
    static final class Counts {
        long stored;
        final Map<String, Long> rejected = new TreeMap<>();
        final Map<String, Long> repaired = new TreeMap<>();

        /** The rejections without duplicates and records that were filtered on purpose. */
        Map<String, Long> losses() {
            Map<String, Long> losses = new TreeMap<>(rejected);
            losses.remove(DUPLICATE);
            losses.remove(Cleaner.FILTERED);
            return losses;
        }

        void add(Counts other) {
            stored += other.stored;
            other.rejected.forEach((reason, count) -> rejected.merge(reason, count, Long::sum));
            other.repaired.forEach((reason, count) -> repaired.merge(reason, count, Long::sum));
        }
    }

    final Map<String, Counts> services = new HashMap<>();

    /** Records mostly follow others of their service. */
    private @Nullable String lastService;

    private Counts last = new Counts();

    private Counts of(String service) {
        if (!service.equals(lastService)) {
            lastService = service;
            last = services.computeIfAbsent(service, name -> new Counts());
        }
        return last;
    }

    void add(BatchOutcome other) {
        other.services.forEach((service, counts) -> of(service).add(counts));
    }

    void stored(String service) {
        of(service).stored++;
    }

    @Override
    public void repaired(String service, String reason) {
        of(service).repaired.merge(reason, 1L, Long::sum);
    }

    @Override
    public void rejected(String service, String reason) {
        of(service).rejected.merge(reason, 1L, Long::sum);
    }

    /** The number of records whose loss the sender should hear of: not duplicates, and not those filtered on purpose. */
    long lost() {
        return losses().values().stream().mapToLong(Long::longValue).sum();
    }

    String describeLosses() {
        return losses().entrySet().stream()
                .map(loss -> loss.getKey() + ": " + loss.getValue())
                .collect(Collectors.joining(", "));
    }

    private Map<String, Long> losses() {
        Map<String, Long> losses = new TreeMap<>();
        services.values()
                .forEach(counts -> counts.losses().forEach((reason, count) -> losses.merge(reason, count, Long::sum)));
        return losses;
    }
}
