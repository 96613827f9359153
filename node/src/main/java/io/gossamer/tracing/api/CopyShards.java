package io.gossamer.tracing.api;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.mirror.Copy;
import io.gossamer.mirror.CopyReads;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.model.Member;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.SeriesCopy;
import io.gossamer.storage.series.SeriesStore;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.TelemetryModule;
import io.gossamer.telemetry.keep.CopiedTelemetry;
import io.gossamer.telemetry.keep.LogFeed;
import io.gossamer.telemetry.query.LogReader;
import io.gossamer.telemetry.query.Shards;
import io.gossamer.time.Clock;
import io.gossamer.tracing.query.LocalShard;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Answers shard requests in place of a missing node: for its logs and application metrics, and for its spans if it copied those. */
public final class CopyShards {
    /** Finds the series in a node's copy. */
    public interface SeriesFinder {
        Optional<SeriesCopy> in(Copy copy) throws StorageException;
    }

    private static final Duration ADOPTION_WAIT = Duration.ofSeconds(6);

    private final MirrorModule mirror;
    private final TelemetryModule telemetry;
    private final Clock clock;
    private final SeriesFinder copiedSeries;
    private final CopyReads.Query<ShardRequest, ShardReply> query;

    /** By node id, when a copy last had no spans. Analyses ask in many rounds, which must not each wait for the same answer. */
    private final Map<String, Long> withoutSpansNanos = new ConcurrentHashMap<>();

    /** The copies that a search has waited for in vain. */
    private final Set<Copy> overdue = ConcurrentHashMap.newKeySet();

    private volatile Optional<Function<String, LogReader>> logReaders = Optional.empty();

    CopyShards(MirrorModule mirror, TelemetryModule telemetry, SeriesFinder copiedSeries, Clock clock) {
        this.copiedSeries = copiedSeries;
        this.mirror = mirror;
        this.telemetry = telemetry;
        this.clock = clock;
        query = mirror.reads().declare("shard", ShardRequest.parser(), ShardReply.parser(), this::read);
    }

    void readLogsWith(Function<String, LogReader> byNode) {
        logReaders = Optional.of(byNode);
    }

    /** Reads this node's shard. Nobody asks for a node that is gone, so a search waits until its logs are adopted, or says that they are missing. */
    ShardReply readOwn(LocalShard shard, ShardRequest request) {
        if (!request.hasLogs() || !LogReader.scansLogs(request) || follows(request)) {
            ShardReply reply = shard.read(request);
            // A search asks only the nodes that had a store in its first round.
            return request.hasLinks() && reply.getNoStore() && !unadopted().isEmpty()
                    ? reply.toBuilder().clearNoStore().build()
                    : reply;
        }
        unadopted().stream()
                .filter(copy -> !overdue.contains(copy))
                .reduce((earlier, later) -> later)
                .ifPresent(CopyShards::awaitLogs);
        List<Copy> missing = unadopted();
        overdue.retainAll(missing);
        overdue.addAll(missing);
        ShardReply reply = shard.read(request);
        return missing.isEmpty()
                ? reply
                : reply.toBuilder()
                        .setCopyNote("The last logs of "
                                + missing.stream()
                                        .map(copy -> copy.origin().getName())
                                        .collect(Collectors.joining(", "))
                                + " are missing until " + shard.name() + " has adopted them.")
                        .build();
    }

    private List<Copy> unadopted() {
        return mirror.holder().all().stream()
                .filter(copy -> !copy.hasAdopted(LogFeed.OTHERS)
                        && !copy.origin().getHandedOver()
                        && mirror.presence().isGone(copy.id(), copy.origin().getName()))
                .toList();
    }

    private static void awaitLogs(Copy copy) {
        try {
            copy.awaitAdoption(LogFeed.OTHERS, ADOPTION_WAIT);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean follows(ShardRequest request) {
        return !request.getLogs().getFollow().isEmpty()
                && !request.getLogs().getFollow().equals("start");
    }

    /** Moves the nodes for which a copy answers from the failures to the answers. Blocks. */
    void standIn(Map<String, Member> members, ShardRequest request, Shards.Replies replies) {
        if (replies.failures().isEmpty()
                || request.hasRosters()
                || request.getLinks().getMinutesCount() > 0) {
            return;
        }
        long now = clock.monotonicNanos();
        withoutSpansNanos.values().removeIf(at -> now - at > TimeUnit.SECONDS.toNanos(30));
        Map<Member, CompletableFuture<Optional<ShardReply>>> asked = new HashMap<>();
        for (String name : replies.failures().keySet()) {
            Member member = members.get(name);
            // A running node that failed, as on a scan that took too long, has more than its copy.
            if (member != null
                    && mirror.presence().isMissing(member.id())
                    && !(needsSpans(request)
                            && withoutSpansNanos.containsKey(member.id().toString()))) {
                asked.put(member, query.ask(member.id().toString(), request));
            }
        }
        asked.forEach((member, pending) -> {
            Optional<ShardReply> reply = pending.join();
            if (reply.isPresent()) {
                replies.failures().remove(member.name());
                replies.answers().put(member.name(), reply.get());
            } else if (!needsSpans(request) && clock.monotonicNanos() - now >= CopyReads.READ_TIMEOUT.toNanos()) {
                replies.failures()
                        .merge(member.name(), ", and its copy is still being read; try again", String::concat);
            } else if (needsSpans(request)) {
                withoutSpansNanos.put(member.id().toString(), now);
            }
        });
    }

    private static boolean needsSpans(ShardRequest request) {
        return !(request.hasLogs() || LogReader.scansLogs(request) || request.hasMetrics() || request.hasLinks());
    }

    private ShardReply read(Copy copy, ShardRequest request) throws StorageException {
        boolean hasSpans = CopiedTelemetry.hasSpans(copy);
        if (needsSpans(request) && !hasSpans) {
            throw new CallFailure(CallFailure.Kind.NOT_FOUND, "its spans were not copied", "");
        }
        String name = copy.origin().getName();
        // Positions in a copy are not those of its origin, so following waits for that to return.
        Optional<TraceStore> store = request.hasMetrics() || follows(request)
                ? Optional.empty()
                : CopiedTelemetry.store(copy, mirror.config(), clock);
        Optional<SeriesCopy> series = request.hasMetrics() ? copiedSeries.in(copy) : Optional.empty();
        Optional<SeriesStore> readable =
                series.isPresent() ? Optional.of(series.get().readable()) : Optional.empty();
        LocalShard shard = new LocalShard(
                () -> store,
                since -> readable.map(each -> telemetry.metrics(each, since)),
                minute -> List.of(),
                () -> name);
        logReaders.ifPresent(byNode -> shard.readLogsWith(byNode.apply(name)));
        ShardReply reply = shard.read(request);
        return needsSpans(request)
                ? reply
                : reply.toBuilder()
                        .setCopyNote(name + " does not answer. Its copy has "
                                + (hasSpans || request.hasMetrics() ? "its data" : "its last 15 minutes of logs")
                                + " until " + Instant.ofEpochSecond(copy.receivedMillis() / 1000) + ".")
                        .build();
    }
}
