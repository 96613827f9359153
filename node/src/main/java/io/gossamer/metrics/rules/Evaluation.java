package io.gossamer.metrics.rules;

import com.google.protobuf.util.Timestamps;
import io.gossamer.promql.Engine;
import io.gossamer.promql.QueryLimits;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.MemorySource;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.RuleBatch;
import io.gossamer.proto.RuleBatchReply;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlRequest;
import io.gossamer.proto.TraceQlSeries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** One rule's result at one time, made from a round's replies, and whose word it rests on. Confined to one thread. */
final class Evaluation {
    static final Duration WARM_UP_MAX = Duration.ofMinutes(5);

    final List<String> errors = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();

    private final Rule rule;
    final long time;
    final Nodes.Round round;

    /** The replies of the nodes that hold data for the rule. */
    final Map<NodeRef, RuleBatchReply.Result> results = new HashMap<>();

    private final Map<Long, Set<Long>> holdersByPartition = new HashMap<>();
    private final Set<Long> holders = new HashSet<>();

    /** Names of the nodes that answered the round, but not for this rule. */
    private final Set<String> failed = new TreeSet<>();

    // Filled when the first alert is missing from the result.
    private final Set<Integer> vouching = new HashSet<>();
    private final Map<Long, String> unsure = new HashMap<>();

    private boolean complete = true;

    Evaluation(Rule rule, long time, Nodes.Round round, int task) {
        this.rule = rule;
        this.time = time;
        this.round = round;
        round.replies().forEach((node, reply) -> {
            if (reply.containsResults(task)) {
                results.put(node, reply.getResultsOrThrow(task));
                holders.add(source(node));
                reply.getResultsOrThrow(task)
                        .getPartitionsList()
                        .forEach(value -> holdersByPartition
                                .computeIfAbsent(value, first -> new HashSet<>())
                                .add(source(node)));
            }
        });
        List<String> silent = round.silent()
                .filter(node -> rule.telemetry().isPresent() || !isCopied(node, time))
                .map(NodeRef::getName)
                .sorted()
                .toList();
        if (!silent.isEmpty()) {
            warnings.add("the data of " + some(silent) + " is missing");
        }
    }

    /** Hashes of a node's id and name, so that it is recognised after it was renamed or reinstalled. Stored in alerts. */
    static long source(NodeRef node) {
        return (long) node.getId().hashCode() << 32
                | Integer.toUnsignedLong(node.getName().hashCode());
    }

    /** What the nodes are asked. {@code here} has each evaluate the rule over its own series. */
    static RuleBatch.Task.Builder task(Rule rule, long time, boolean here, int limit) {
        RuleBatch.Task.Builder task =
                RuleBatch.Task.newBuilder().setId(rule.id()).setPartition(rule.scope());
        Rule.TelemetryQuery telemetry = rule.telemetry().orElse(null);
        if (here) {
            task.setQuery(rule.query().text())
                    .setLimit(limit)
                    .putAllRecord(rule.records() ? rule.recordedLabels() : Map.of());
        } else if (telemetry == null) {
            task.addAllSelections(rule.query().selections(time));
        } else if (telemetry.countsLogs()) {
            task.setLogs(telemetry.logs().toBuilder()
                    .setStart(Timestamps.fromMillis(time - telemetry.window().toMillis()))
                    .setEnd(Timestamps.fromMillis(time)));
        }
        return task;
    }

    /** Whether two nodes hold series that the rule may combine. */
    boolean isShared() {
        return holdersByPartition.values().stream().anyMatch(nodes -> nodes.size() > 1);
    }

    /** The members that gave no answer for this rule. */
    Stream<NodeRef> unanswered() {
        return failed.isEmpty()
                ? round.silent()
                : Stream.concat(
                        round.silent(),
                        round.replies().keySet().stream().filter(node -> failed.contains(node.getName())));
    }

    /** Whether a copy has answered for a node's series since a time. */
    boolean isCopied(NodeRef node, long sinceMillis) {
        return round.replies().entrySet().stream()
                .filter(reply -> reply.getValue().getCopiesCount() > 0
                        && !failed.contains(reply.getKey().getName()))
                .flatMap(reply -> reply.getValue().getCopiesList().stream())
                .anyMatch(
                        copy -> copy.getId().equals(node.getId()) && copy.getSinceMillis() <= Math.max(0, sinceMillis));
    }

    boolean wasMissingAt(NodeRef node, long millis) {
        return round.absences().getOrDefault(node, Duration.ZERO).toMillis() > time - millis;
    }

    /** The partitions of which an unknown node may hold a part: those that were taken over, are spread, or come from a copy. */
    List<Long> likelyShared() {
        Set<Long> moved = new HashSet<>();
        round.replies().values().forEach(reply -> moved.addAll(reply.getTakenOverList()));
        results.values().forEach(result -> moved.addAll(result.getOnlyCopiedList()));
        return holdersByPartition.entrySet().stream()
                .filter(each -> each.getValue().size() > 1 || moved.contains(each.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The partitions of which the nodes that answered hold only what they scraped earlier. */
    Set<Long> unattended() {
        Set<Long> unattended = new HashSet<>(holdersByPartition.keySet());
        results.forEach((node, result) -> {
            Set<Long> idle =
                    Set.copyOf(Objects.requireNonNull(round.replies().get(node)).getNotScrapedList());
            result.getPartitionsList().stream()
                    .filter(value -> !idle.contains(value))
                    .forEach(unattended::remove);
        });
        return unattended;
    }

    /** Whether a running node now scrapes the series' instance in place of a missing one, and has data of it. */
    boolean isTakenOver(Labels series) {
        long value = Labels.fingerprint(series.get("instance"));
        return rule.partition().equals("instance")
                && results.entrySet().stream()
                        .anyMatch(each -> Objects.requireNonNull(round.replies().get(each.getKey()))
                                        .getTakenOverList()
                                        .contains(value)
                                && each.getValue().getPartitionsList().contains(value)
                                && !each.getValue().getOnlyCopiedList().contains(value));
    }

    Set<Long> holders() {
        return holders;
    }

    /** The nodes that a series of the result may depend on. */
    Set<Long> sourcesOf(Labels series) {
        String partition = rule.partition();
        return partition.isEmpty()
                ? holders
                : holdersByPartition.getOrDefault(Labels.fingerprint(series.get(partition)), holders);
    }

    /** What the nodes found by themselves. */
    List<QueryResult.Series> fromNodes() {
        List<QueryResult.Series> all = new ArrayList<>();
        results.forEach((node, result) -> {
            if (!result.getError().isEmpty()) {
                failOn(node.getName(), result.getError());
            }
            result.getSamplesList()
                    .forEach(sample -> all.add(new QueryResult.Series(
                            Labels.of(sample.getLabelsMap()), Recorder.sample(time, sample.getValue()))));
        });
        return all;
    }

    /** Evaluates the rule on this node, from the parts that the holders send. Blocks, and throws {@link QueryException}. */
    List<QueryResult.Series> fromMesh(Nodes nodes, Telemetry telemetry, Duration timeout) {
        Rule.TelemetryQuery source = rule.telemetry().orElse(null);
        if (source == null) {
            QueryResult result =
                    nodes.query(rule.query().text(), Steps.instant(time), timeout, results.keySet(), round.copied());
            result.unreached().forEach(this::failOn);
            return result.series();
        }

        MemorySource input = new MemorySource();
        (source.countsLogs()
                        ? fromNodes()
                        : source.logQl().isEmpty() ? fromSpans(source, telemetry) : fromLogQl(source, telemetry))
                .forEach(series -> input.add(series.labels().with(Labels.NAME, RulesConfig.RESULT), series.samples()));
        return Engine.query(rule.query().text(), Steps.instant(time), new QueryLimits(4_000_000, () -> false), input)
                .series();
    }

    private List<QueryResult.Series> fromLogQl(Rule.TelemetryQuery source, Telemetry telemetry) {
        QueryResult result = telemetry.logQl(source.logQl(), time);
        round.replies().keySet().forEach(node -> holders.add(source(node)));
        result.unreached().forEach((node, reason) -> {
            if (answered(node)) {
                failOn(node, reason);
            } else {
                warnings.add("the logs of " + node + " are missing: " + reason);
            }
        });
        warnings.addAll(result.warnings());
        return result.series();
    }

    private List<QueryResult.Series> fromSpans(Rule.TelemetryQuery source, Telemetry telemetry) {
        TraceQlReply reply = telemetry.traceQl(TraceQlRequest.newBuilder()
                .setQ(source.traceQl())
                .setStart(Timestamps.fromMillis(time - source.window().toMillis()))
                .setEnd(Timestamps.fromMillis(time))
                .setInstant(true)
                .setExemplars(0)
                .build());
        // The reply does not say whose spans it counts.
        round.replies().keySet().forEach(node -> holders.add(source(node)));
        for (QueryCoverage.Missing missing : reply.getCoverage().getMissingList()) {
            if (answered(missing.getNode())) {
                failOn(missing.getNode(), missing.getReason());
            } else {
                warnings.add("the spans of " + missing.getNode() + " are missing: " + missing.getReason());
            }
        }
        reply.getCoverage().getWarningsList().forEach(this::fail);
        List<QueryResult.Series> all = new ArrayList<>();
        for (TraceQlSeries series : reply.getSeriesList()) {
            Map<String, String> labels = new HashMap<>();
            series.getLabelsList().forEach(label -> labels.put(labelName(label.getField()), label.getText()));
            series.getPointsList().stream()
                    .limit(1)
                    .forEach(point -> all.add(
                            new QueryResult.Series(Labels.of(labels), Recorder.sample(time, point.getValue()))));
        }
        return all;
    }

    private static String labelName(String field) {
        return switch (field) {
            case "resource.service.name", ".service.name" -> "service";
            case "span:node" -> "node";
            default -> field.replaceFirst("^\\.", "").replace("\"", "").replaceAll("\\W", "_");
        };
    }

    /** What was found still counts, but no alert of the rule ends. */
    void fail(String error) {
        errors.add(error);
        complete = false;
    }

    private void failOn(String node, String error) {
        errors.add("on node " + node + ": " + error);
        failed.add(node);
    }

    boolean answered(String node) {
        return round.replies().keySet().stream().anyMatch(each -> each.getName().equals(node));
    }

    /**
     * Why the absence of an alert's series does not show that it is over, or empty if it does.
     *
     * @param sources of the alert; if they are not known, every node counts
     * @param warmUp how long a node that was away needs to have fresh samples again
     */
    String doubt(Optional<Set<Long>> sources, Duration warmUp) {
        if (!complete) {
            return "the rule cannot be evaluated";
        }
        if (vouching.isEmpty() && unsure.isEmpty()) {
            round.gone().forEach(node -> halves(source(node)).forEach(vouching::add));
            round.silent().forEach(node -> unsure.put(source(node), node.getName()));
            round.replies().forEach((node, reply) -> {
                if (reply.getUpMillis() < warmUp.toMillis() || failed.contains(node.getName())) {
                    unsure.put(source(node), node.getName());
                } else {
                    halves(source(node)).forEach(vouching::add);
                }
            });
        }
        List<String> awaited = sources.orElse(unsure.keySet()).stream()
                .filter(source -> halves(source).noneMatch(vouching::contains))
                .map(source -> unsure.getOrDefault(source, "a lost node"))
                .sorted()
                .toList();
        return awaited.isEmpty() ? "" : "there is no fresh data from " + some(awaited);
    }

    private static Stream<Integer> halves(long source) {
        return Stream.of((int) (source >> 32), (int) source);
    }

    static String some(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(3, names.size())))
                + (names.size() > 3 ? " and " + (names.size() - 3) + " more" : "");
    }
}
