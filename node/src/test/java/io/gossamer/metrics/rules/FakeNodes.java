package io.gossamer.metrics.rules;

import io.gossamer.config.ConfigException;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.metrics.copy.SeriesView;
import io.gossamer.promql.Engine;
import io.gossamer.promql.QueryLimits;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.MemorySource;
import io.gossamer.promql.model.MergedSource;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.promql.template.Template;
import io.gossamer.proto.CopyCoverage;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.RuleBatch;
import io.gossamer.proto.RuleBatchReply;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlRequest;
import io.gossamer.proto.Unreached;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Nodes with their series in memory, and the real {@link RuleShard}. */
final class FakeNodes implements Nodes, Telemetry {
    final Map<String, MemorySource> series = new TreeMap<>();
    final Set<String> down = new HashSet<>();

    /** Nodes that do not answer, but have not been declared down. */
    final Set<String> silent = new HashSet<>();

    final Set<String> notScraped = new HashSet<>();
    Runnable afterRound = () -> {};
    private Optional<RuleBatch> lastBatch = Optional.empty();
    final Set<String> gone = new HashSet<>();
    final Set<String> restarted = new HashSet<>();
    final List<String> meshQueries = new ArrayList<>();
    final Map<String, ActiveAlert> inherited = new HashMap<>();
    final Map<String, Recorder> recorders = new HashMap<>();
    final Map<String, Recorder> asLeader = new HashMap<>();
    String leader;

    /** The nodes whose copy the leader holds. */
    final Set<String> copied = new HashSet<>();

    Duration absence = Duration.ZERO;
    final Set<String> takenOver = new HashSet<>();

    /** The first one leads. */
    FakeNodes(String... names) {
        leader = names[0];
        for (String name : names) {
            series.put(name, new MemorySource());
        }
    }

    static NodeRef ref(String name) {
        return NodeRef.newBuilder().setId("id of " + name).setName(name).build();
    }

    void add(String node, long seconds, double value, String... labels) {
        series.get(node).add(Labels.of(labels), Recorder.sample(seconds * 1000, value));
    }

    private Recorder recorder(String node) {
        return new Recorder(all -> {
            all.forEach(series.get(node)::add);
            return List.of();
        });
    }

    RuleScheduler scheduler(String document) throws ConfigException {
        RuleScheduler scheduler = new RuleScheduler(room -> new GroupRunner.Environment(
                this,
                this,
                asLeader.computeIfAbsent(leader, this::recorder),
                Runnable::run,
                () -> 0,
                () -> Duration.ZERO,
                rule -> inherited,
                room));
        scheduler.use(RulesConfigTest.read(document).groups);
        return scheduler;
    }

    @Override
    public String self() {
        return leader;
    }

    @Override
    public Optional<RuleBatch> lastBatch(String group) {
        return lastBatch;
    }

    private Set<String> named(List<String> ids) {
        return series.keySet().stream()
                .filter(name -> ids.contains(ref(name).getId()))
                .collect(Collectors.toSet());
    }

    @Override
    public CompletableFuture<Round> ask(RuleBatch batch) {
        lastBatch = batch.getRuleIdsCount() > 0 ? Optional.of(batch) : lastBatch;
        Set<String> away = new HashSet<>(down);
        away.addAll(named(batch.getMissingList()));
        Map<NodeRef, RuleBatchReply> replies = new HashMap<>();
        series.forEach((name, source) -> {
            if (!away.contains(name) && !silent.contains(name) && !gone.contains(name)) {
                RuleShard shard = new RuleShard(
                        name,
                        missing -> view(name, away),
                        this,
                        recorders.computeIfAbsent(name, this::recorder),
                        asLeader.computeIfAbsent(name, this::recorder),
                        () -> 1_000_000,
                        () -> 0);
                replies.put(
                        ref(name),
                        shard.answer(batch, 1_000)
                                .addAllTakenOver(takenOver.stream()
                                        .map(Labels::fingerprint)
                                        .toList())
                                .addAllNotScraped(notScraped.stream()
                                        .map(Labels::fingerprint)
                                        .toList())
                                .setUpMillis(restarted.contains(name) ? 0 : 3_600_000)
                                .build());
            }
        });
        Round round = new Round(
                replies,
                silent.stream()
                        .filter(name -> !away.contains(name))
                        .map(name -> Unreached.newBuilder().setNode(ref(name)).build())
                        .toList(),
                away.stream().map(FakeNodes::ref).toList(),
                gone.stream().map(FakeNodes::ref).toList(),
                away.stream().collect(Collectors.toMap(FakeNodes::ref, name -> absence)));
        afterRound.run();
        return CompletableFuture.completedFuture(round);
    }

    @Override
    public QueryResult query(String text, Steps steps, Duration timeout, Predicate<String> names) {
        return read(text, steps, names, down);
    }

    @Override
    public QueryResult query(String text, Steps steps, Duration timeout, Set<NodeRef> members, List<String> missing) {
        QueryResult result = read(text, steps, name -> members.contains(ref(name)), named(missing));
        members.stream()
                .map(NodeRef::getName)
                .filter(down::contains)
                .forEach(name -> result.unreached().put(name, "no answer"));
        return result;
    }

    private QueryResult read(String text, Steps steps, Predicate<String> names, Set<String> away) {
        meshQueries.add(text);
        return Engine.query(text, steps, new QueryLimits(10_000_000, () -> false), (matchers, from, to, visitor) -> {
            MemorySource merged = new MemorySource();
            series.forEach((name, source) -> {
                if (names.test(name) && !down.contains(name) && !gone.contains(name)) {
                    view(name, away).all().select(matchers, from, to, merged::add);
                }
            });
            merged.select(matchers, from, to, visitor);
        });
    }

    Map<String, Double> values(String query, long seconds, Predicate<String> names) {
        return Nodes.samples(query(query, Steps.instant(seconds * 1000), Duration.ZERO, names)).stream()
                .collect(Collectors.toMap(
                        sample -> sample.labels().toMap().values().toString(), Template.Sample::value));
    }

    @Override
    public TraceQlReply traceQl(TraceQlRequest request) {
        throw new CallFailure(CallFailure.Kind.UNAVAILABLE, "no trace store", "");
    }

    @Override
    public QueryResult logQl(String query, long timeMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<String, Long> countLogs(SearchLogsRequest filter, BooleanSupplier expired) {
        return Map.of("api", 2L);
    }

    @Override
    public boolean isSettled() {
        return down.isEmpty();
    }

    @Override
    public String promQlLike(String logQl) {
        throw new UnsupportedOperationException();
    }

    private SeriesView view(String name, Set<String> away) {
        List<String> read = copied.stream()
                .filter(node -> name.equals(leader) && away.contains(node))
                .toList();
        return new SeriesView(
                read.stream().<SeriesSource>map(series::get).reduce(series.get(name), MergedSource::new),
                Optional.of(series.get(name)),
                read.stream()
                        .map(node -> CopyCoverage.newBuilder()
                                .setId(ref(node).getId())
                                .build())
                        .toList());
    }
}
