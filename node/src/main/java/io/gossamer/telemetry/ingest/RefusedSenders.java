package io.gossamer.telemetry.ingest;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.IngestStatusReply;
import io.gossamer.proto.RefusedSender;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Who was refused recently, and why. SDKs hide such errors, so this is often the only place where they show. Thread-safe. */
final class RefusedSenders {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedSenders.class);
    private static final int SENDERS_MAX = 100;
    private static final long LOG_PERIOD_NANOS = Duration.ofMinutes(10).toNanos();
    private static final int LOGS_PER_PERIOD_MAX = 20;

    private record Key(String sender, Refusal.Reason reason) {}

    private final Clock clock;
    private final Map<Key, RefusedSender.Builder> senders = new LinkedHashMap<>(16, 0.75f, true);
    private final Set<Key> logged = new HashSet<>();
    private long periodStartNanos;

    RefusedSenders(Clock clock) {
        this.clock = clock;
        periodStartNanos = clock.monotonicNanos();
    }

    synchronized void add(String sender, Refusal refusal) {
        Key key = new Key(Escape.line(Escape.truncate(sender.strip().replaceAll(" +", " "), 120)), refusal.reason);
        String message = Escape.line(Escape.truncate(String.valueOf(refusal.getMessage()), 600));
        RefusedSender.Builder entry = senders.computeIfAbsent(
                key,
                absent -> RefusedSender.newBuilder()
                        .setSender(key.sender())
                        .setReason(key.reason().label()));
        entry.setRequests(entry.getRequests() + 1)
                .setMessage(message)
                .setLast(Timestamps.fromMillis(clock.wallMillis()));
        if (senders.size() > SENDERS_MAX) {
            senders.remove(senders.keySet().iterator().next());
        }
        if (clock.monotonicNanos() - periodStartNanos > LOG_PERIOD_NANOS) {
            periodStartNanos = clock.monotonicNanos();
            logged.clear();
        }
        if (logged.size() < LOGS_PER_PERIOD_MAX && logged.add(key)) {
            LOG.warn(
                    "Refused telemetry from {} ({}): {}",
                    key.sender(),
                    key.reason().label(),
                    message);
        }
    }

    synchronized void addTo(IngestStatusReply.Builder status) {
        senders.values().forEach(sender -> status.addRefusedSenders(0, sender));
    }
}
