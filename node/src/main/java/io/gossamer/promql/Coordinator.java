package io.gossamer.promql;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.model.MemorySource;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.PromQlSelection;
import io.gossamer.proto.PromQlSeries;
import io.gossamer.proto.PromQlShardReply;
import io.gossamer.proto.PromQlShardRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Runs fragments on all shards and merges their results.
 *
 * <p>A series can have samples on several nodes, as after a scrape target has moved, and must then be evaluated as one. So a fragment
 * takes up to four rounds:
 *
 * <ol>
 *   <li>Each shard evaluates it, and adds a digest of the series that it read, and their origins if they are few. Usually no origin is on
 *       two shards, and that is all. If the digests are known from an earlier query, the next two rounds are skipped.
 *   <li>Shards with many origins list them.
 *   <li>Shards that share an origin list the fingerprints of its series.
 *   <li>Shards that share a series evaluate again without it, and send its samples. These are merged and evaluated here.
 * </ol>
 *
 * <p>A shard that does not answer is left out of the rest of the query, and named in the result.
 */
final class Coordinator implements SeriesSource {
    private final Evaluation evaluation;
    private final List<Shard> shards;
    private final Overlaps overlaps;

    Coordinator(Evaluation evaluation, List<? extends Shard> shards, Overlaps overlaps) {
        this.overlaps = overlaps;
        this.evaluation = evaluation;
        this.shards = new ArrayList<>(shards);
    }

    void evaluate(Evaluator evaluator, Expr fragment, Steps steps, Consumer<StepSeries> sink) {
        Reducer reducer = Planner.isPerSeries(fragment) ? null : Planner.reducer(evaluator, fragment, steps);
        Consumer<StepSeries> merge = reducer == null ? sink : reducer::merge;
        PromQlShardRequest request = request()
                .setFragmentStart(fragment.span().start())
                .setFragmentEnd(fragment.span().end())
                .setFragmentSteps(Wire.toProto(steps))
                .build();
        Map<Shard, PromQlShardReply> replies = ask(shards.stream().collect(toRequests(shard -> request)));
        Map<String, List<Long>> series = sharedSeries(request, replies);
        replies.putAll(ask(shards.stream()
                .filter(shard -> series.containsKey(shard.name()))
                .collect(toRequests(shard -> request.toBuilder()
                        .addAllSharedSeries(series.getOrDefault(shard.name(), List.of()))
                        .build()))));
        replies.keySet().retainAll(shards);

        for (PromQlShardReply reply : replies.values()) {
            reply.getWarningsList().forEach(warning -> Evaluation.add(evaluation.warnings, warning));
            reply.getInfosList().forEach(info -> Evaluation.add(evaluation.infos, info));
            reply.getSeriesList().forEach(state -> merge.accept(Wire.stepSeries(state)));
        }
        if (!series.isEmpty()) {
            ShardEvaluator.export(new Evaluator(evaluation, mergeRaw(replies.values()), null), fragment, steps, merge);
        }
        if (reducer != null) {
            reducer.finish(sink);
        }
    }

    /** By the name of each shard that has any, the fingerprints of its series that another shard has too. */
    private Map<String, List<Long>> sharedSeries(PromQlShardRequest request, Map<Shard, PromQlShardReply> first) {
        Map<Shard, PromQlShardReply> holders = new LinkedHashMap<>(first);
        holders.values().removeIf(reply -> reply.getOriginsCount() == 0 && !reply.getManyOrigins());
        if (holders.size() < 2) {
            return Map.of();
        }
        long digests = Labels.fingerprint(holders.entrySet().stream()
                .map(holder -> holder.getKey().name() + " " + holder.getValue().getDigest())
                .toArray(String[]::new));
        Optional<Map<String, List<Long>>> known = overlaps.get(digests);
        if (known.isPresent()) {
            return known.get();
        }
        holders.putAll(ask(holders.entrySet().stream()
                .filter(holder -> holder.getValue().getManyOrigins())
                .map(Map.Entry::getKey)
                .collect(toRequests(
                        shard -> request.toBuilder().setOnlyOrigins(true).build()))));
        Map<Shard, List<Long>> origins = shared(holders, PromQlShardReply::getOriginsList);
        Map<Shard, PromQlShardReply> listed = ask(origins.keySet().stream()
                .collect(toRequests(shard -> request.toBuilder()
                        .addAllListOrigins(origins.getOrDefault(shard, List.of()))
                        .build())));
        Map<String, List<Long>> series = new HashMap<>();
        shared(listed, PromQlShardReply::getFingerprintsList).forEach((shard, keys) -> series.put(shard.name(), keys));
        if (shards.containsAll(holders.keySet())) {
            overlaps.put(digests, series);
        }
        return series;
    }

    /** Fetches samples, for the few expressions that are part of no fragment. */
    @Override
    public void select(List<Matcher> matchers, long fromMillis, long toMillis, BiConsumer<Labels, Samples> visitor) {
        PromQlShardRequest request = request()
                .setSelection(PromQlSelection.newBuilder()
                        .setSelector(
                                matchers.stream().map(Matcher::toString).collect(Collectors.joining(",", "{", "}")))
                        .setFromMillis(fromMillis)
                        .setToMillis(toMillis))
                .build();
        mergeRaw(ask(shards.stream().collect(toRequests(shard -> request))).values())
                .select(matchers, fromMillis, toMillis, visitor);
    }

    private PromQlShardRequest.Builder request() {
        return PromQlShardRequest.newBuilder().setQuery(evaluation.text).setQuerySteps(Wire.toProto(evaluation.query));
    }

    private static java.util.stream.Collector<Shard, ?, Map<Shard, PromQlShardRequest>> toRequests(
            Function<Shard, PromQlShardRequest> request) {
        return Collectors.toMap(shard -> shard, request, (first, second) -> first, LinkedHashMap::new);
    }

    /** Sends all requests, and then waits for the replies. */
    private Map<Shard, PromQlShardReply> ask(Map<Shard, PromQlShardRequest> requests) {
        Map<Shard, CompletableFuture<PromQlShardReply>> calls = new LinkedHashMap<>();
        requests.forEach((shard, request) -> calls.put(shard, shard.call(request)));
        Map<Shard, PromQlShardReply> replies = new LinkedHashMap<>();
        calls.forEach((shard, call) -> {
            try {
                PromQlShardReply reply = call.join();
                evaluation.hold(reply.getSerializedSize() / Long.BYTES);
                replies.put(shard, reply);
            } catch (CompletionException failed) {
                if (failed.getCause() instanceof QueryException refused) {
                    throw refused;
                }
                shards.remove(shard);
                evaluation.unreached.put(
                        shard.name(),
                        String.valueOf(Objects.requireNonNullElse(failed.getCause(), failed)
                                .getMessage()));
            }
        });
        return replies;
    }

    /** For each shard that has any, its keys that another shard has too. */
    private static Map<Shard, List<Long>> shared(
            Map<Shard, PromQlShardReply> replies, Function<PromQlShardReply, List<Long>> keys) {
        Map<Shard, List<Long>> shared = new LinkedHashMap<>();
        if (replies.size() > 1) {
            Map<Long, Integer> holders = new HashMap<>();
            replies.values().forEach(reply -> keys.apply(reply).forEach(key -> holders.merge(key, 1, Integer::sum)));
            replies.forEach((shard, reply) -> shared.put(
                    shard,
                    keys.apply(reply).stream()
                            .filter(key -> holders.getOrDefault(key, 0) > 1)
                            .toList()));
            shared.values().removeIf(List::isEmpty);
        }
        return shared;
    }

    private MemorySource mergeRaw(Collection<PromQlShardReply> replies) {
        MemorySource merged = new MemorySource();
        for (PromQlShardReply reply : replies) {
            for (PromQlSeries series : reply.getRawList()) {
                Samples samples = Wire.samples(series);
                evaluation.hold(samples);
                merged.add(Wire.labels(series), samples);
            }
        }
        return merged;
    }
}
