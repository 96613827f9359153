package io.gossamer.telemetry.ingest;

import io.gossamer.core.rpc.Caller;
import io.gossamer.proto.IngestStatusReply;
import io.gossamer.time.Clock;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts of records and requests since the node started: totals as metrics, and by service for the status RPC. Thread-safe. */
public final class IngestCounters {
    private static final int SERVICES_MAX = 500;
    private static final String OTHER_SERVICES = "(other)";

    private final MeterRegistry meters;
    private final Map<Signal, Map<String, BatchOutcome.Counts>> totals = new EnumMap<>(Signal.class);

    private final Map<Signal, Counter> receivedCounters = new EnumMap<>(Signal.class);
    private final Map<Signal, Counter> storedCounters = new EnumMap<>(Signal.class);
    private final RefusedSenders senders;
    private final LossTracker losses;

    public IngestCounters(MeterRegistry meters, Clock clock) {
        senders = new RefusedSenders(clock);
        losses = new LossTracker(clock);
        this.meters = meters;
        for (Signal signal : Signal.values()) {
            add(signal, 0, new BatchOutcome());
            List.of(BatchOutcome.DUPLICATE, "storage", "too_large").forEach(reason -> rejected(signal, reason));
            List.of("redacted", "truncated", "invalid_utf8").forEach(reason -> repaired(signal, reason));
        }
        List.of("invalid_id", "invalid_time").forEach(reason -> rejected(Signal.SPANS, reason));
        List.of("series_limit", "too_old").forEach(reason -> rejected(Signal.METRICS, reason));
        Stream.of(Refusal.Reason.values()).forEach(this::refused);
    }

    synchronized void add(Signal signal, int received, BatchOutcome outcome) {
        Map<String, BatchOutcome.Counts> services = totals.computeIfAbsent(signal, key -> new TreeMap<>());
        receivedCounters
                .computeIfAbsent(
                        signal,
                        first -> counter(
                                "received",
                                "Telemetry records decoded; equals stored plus rejected",
                                "signal",
                                signal.label()))
                .increment(received);
        Counter stored = storedCounters.computeIfAbsent(
                signal,
                first -> counter(
                        "stored", "Telemetry records written to the write-ahead log", "signal", signal.label()));
        losses.received(signal, outcome);
        outcome.services.forEach((service, counts) -> {
            BatchOutcome.Counts total = services.computeIfAbsent(
                    services.size() < SERVICES_MAX || services.containsKey(service) ? service : OTHER_SERVICES,
                    name -> new BatchOutcome.Counts());
            total.add(counts);
            stored.increment(counts.stored);
            counts.rejected.forEach((reason, count) -> rejected(signal, reason).increment(count));
            counts.repaired.forEach((reason, count) -> repaired(signal, reason).increment(count));
        });
    }

    /** Counts a refused request. Only that of a known sender is a loss: a stranger must not be able to page anybody. */
    void refuse(Caller caller, Refusal refusal, boolean known) {
        senders.add(IngestGate.sender(caller), refusal);
        if (known) {
            losses.refused(refusal);
        }
        refused(refusal.reason).increment();
    }

    /** What has been refused or dropped for a minute or longer, and still is. */
    public Optional<String> lastingLoss() {
        return losses.lasting();
    }

    public synchronized void addTo(IngestStatusReply.Builder status) {
        senders.addTo(status);
        totals.forEach((signal, services) -> services.forEach((service, counts) -> status.addSourcesBuilder()
                .setService(service)
                .setSignal(signal.label())
                .setReceived(counts.stored
                        + counts.rejected.values().stream()
                                .mapToLong(Long::longValue)
                                .sum())
                .setStored(counts.stored)
                .putAllRejected(counts.rejected)
                .putAllRepaired(counts.repaired)));
        for (Refusal.Reason reason : Refusal.Reason.values()) {
            if (refused(reason).count() > 0) {
                status.putRefusedRequests(reason.label(), (long) refused(reason).count());
            }
        }
    }

    private Counter rejected(Signal signal, String reason) {
        return counter("rejected", "Telemetry records not stored", "signal", signal.label(), "reason", reason);
    }

    private Counter repaired(Signal signal, String reason) {
        return counter(
                "repaired", "Changes made to telemetry before storing it", "signal", signal.label(), "reason", reason);
    }

    private Counter refused(Refusal.Reason reason) {
        return counter("requests.refused", "Telemetry requests refused as a whole", "reason", reason.label());
    }

    private Counter counter(String name, String description, String... tags) {
        return Counter.builder("gossamer.tracing." + name)
                .description(description)
                .tags(tags)
                .register(meters);
    }
}
