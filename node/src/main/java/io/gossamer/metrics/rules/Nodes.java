package io.gossamer.metrics.rules;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.promql.template.Template;
import io.gossamer.proto.CopyCoverage;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.RuleBatch;
import io.gossamer.proto.RuleBatchReply;
import io.gossamer.proto.Unreached;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The members of the mesh, as the evaluation of rules reaches them. */
interface Nodes {
    /**
     * One batch's replies. Every member is in exactly one part.
     *
     * @param failed members that are up, but did not answer
     * @param gone nodes that left or were forgotten, so that no alert waits for them
     * @param absences for at least how long each member that is down has been so
     */
    record Round(
            Map<NodeRef, RuleBatchReply> replies,
            List<Unreached> failed,
            List<NodeRef> down,

            List<NodeRef> gone,
            Map<NodeRef, Duration> absences) {
        Stream<NodeRef> silent() {
            return Stream.concat(down.stream(), failed.stream().map(Unreached::getNode));
        }

        /** The ids of the nodes whose copies were read, or were asked for. */
        List<String> copied() {
            return Stream.concat(
                            silent().map(NodeRef::getId),
                            replies.values().stream()
                                    .flatMap(reply -> reply.getCopiesList().stream())
                                    .map(CopyCoverage::getId))
                    .distinct()
                    .toList();
        }
    }

    /** Whether all members have been up for a while, so that no scrape target is moving. */
    boolean isSettled();

    /** The name of this node. */
    String self();

    /** The last batch that began an evaluation of a group on this node, from any leader. */
    Optional<RuleBatch> lastBatch(String group);

    /** Sends the batch to every member that is up. Those that it names as missing count as down. Does not block. */
    CompletableFuture<Round> ask(RuleBatch batch);

    /** Runs PromQL over the series of the members with such a name. Blocks, and throws {@link QueryException}. */
    QueryResult query(String text, Steps steps, Duration timeout, Predicate<String> names);

    /** The same over exactly these members and their copies of the missing ids, whoever has failed or returned meanwhile. */
    QueryResult query(String text, Steps steps, Duration timeout, Set<NodeRef> members, List<String> missing);

    /** The address of the web UI without a trailing slash, or empty if none is set. */
    default String externalUrl() {
        return "";
    }

    /** For templates, which expect {@link IllegalArgumentException}. Runs each query once. */
    default Template.Context templateQueries(long time, Supplier<Duration> timeout, Predicate<String> names) {
        Map<String, List<Template.Sample>> results = new HashMap<>();
        Function<String, List<Template.Sample>> once = text -> {
            try {
                if (results.size() >= RuleLimits.TEMPLATE_QUERIES_MAX && !results.containsKey(text)) {
                    throw new IllegalArgumentException("too many different queries");
                }
                return results.computeIfAbsent(
                        text, first -> samples(query(text, Steps.instant(time), timeout.get(), names)));
            } catch (QueryException | CallFailure failed) {
                throw new IllegalArgumentException(failed.getMessage(), failed);
            }
        };
        return new Template.Context(once, externalUrl());
    }

    static List<Template.Sample> samples(QueryResult instant) {
        return instant.series().stream()
                .map(series ->
                        new Template.Sample(series.labels(), series.samples().value(0)))
                .toList();
    }
}
