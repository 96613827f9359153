package io.gossamer.metrics.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.ConfigException;
import io.gossamer.metrics.copy.CopiedSeries;
import io.gossamer.metrics.copy.SeriesFeed;
import io.gossamer.metrics.series.Appender;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.metrics.series.SeriesConfig;
import io.gossamer.mirror.Feed;
import io.gossamer.mirror.SimulatedMesh;
import io.gossamer.mirror.SimulatedMesh.Host;
import io.gossamer.promql.Engine;
import io.gossamer.promql.Overlaps;
import io.gossamer.promql.QueryLimits;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.Shard;
import io.gossamer.promql.ShardEvaluator;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.PromQlShardReply;
import io.gossamer.proto.PromQlShardRequest;
import io.gossamer.proto.RuleBatch;
import io.gossamer.proto.RuleBatchReply;
import io.gossamer.proto.Unreached;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.SeriesLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Five nodes with real stores scrape twelve targets while one at a time fails. An undisturbed node gets the same samples. Rules also run
 * before a failure is noticed, while a node returns, and before it has scraped or copied anything again.
 */
@Tag("slow")
class NodeLossTest implements Nodes {
    private static final int TARGETS = 12;
    private static final QueryLimits LIMITS = new QueryLimits(10_000_000, () -> false);
    private static final String RULES = """
            groups:
              - name: g
                rules:
                  - {record: targets, expr: sum(up)}
                  - {record: backups, expr: 'max_over_time(backups_total[1d]) - min_over_time(backups_total[1d])'}
                  - {alert: NoBackup, expr: 'increase(backups_total[1d]) == 0'}
                  - {alert: NoRecordedBackup, expr: backups == 0}
                  - {alert: Few, expr: targets < 12}
                  - {alert: Down, expr: up == 0}
                  - {alert: FewHosts, expr: 'count(last_over_time(booted[1d])) != 5'}
                  - {alert: Absent, expr: 'absent(up{instance="t3"})'}
            """;

    private enum Fault {
        RESTART,
        PARTITION,
        WIPE,
        WIPE_SERIES,
        REPLACE
    }

    private final Map<Host, LocalSeries> stores = new HashMap<>();
    private final Map<Host, List<Recorder>> recorders = new HashMap<>();
    private final FakeNodes undisturbed = new FakeNodes("whole");
    private final List<NodeRef> gone = new ArrayList<>();

    /** The samples that a node took in its last seconds. */
    private final Set<String> withinLag = new HashSet<>();

    private SimulatedMesh mesh;
    private GroupRunner expected;
    private GroupRunner actual;
    private Host leader;

    /** It has failed, which nobody has noticed yet. */
    private Host silent;

    /** It comes back after so many more of the leader's calls. */
    private Host returning;

    private int callsUntilReturn;
    private int scrapes;
    private int failingTarget = -1;

    @AfterEach
    void close() {
        mesh.close();
        stores.values().forEach(LocalSeries::close);
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("seeds", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void queriesAndRulesAreThoseOfAnUndisturbedMesh(long seed, @TempDir Path directory) throws Exception {
        Random random = new Random(seed);
        mesh = new SimulatedMesh(directory, seed, this::openStore);
        mesh.lostReplies = 0.05;
        IntStream.range(0, 5).forEach(i -> mesh.add("n" + i, "zone" + i % 2));
        expected = undisturbed.scheduler(RULES).groups().get(0).runner;
        elect();
        for (Host host : mesh.hosts) {
            Map<Labels, Samples> own = Map.of(
                    Labels.of("__name__", "booted", "node", host.name), Recorder.sample(mesh.clock.wallMillis(), 1));
            Recorder.storeOf(stores.get(host)::appender).write(own);
            own.forEach(undisturbed.series.get("whole")::add);
        }
        run(4, "the start");
        Host lastPartner = leader;
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        faults.addAll(List.of(Fault.values()));
        Collections.shuffle(faults, random);
        for (Fault fault : faults) {
            Host victim = List.of(leader, lastPartner, mesh.hosts.get(random.nextInt(5)))
                    .get(random.nextInt(3));
            lastPartner = victim.partner();
            String what = "seed " + seed + ", " + fault + " of " + victim.name;
            scrape(victim);
            silent = victim;
            if (victim == leader) {
                elect();
            }
            evaluateWithoutScrape("before the verdict on " + what);
            silent = null;
            victim.setReachable(false);
            if (fault != Fault.PARTITION) {
                victim.kill();
                stores.get(victim).close();
            }
            mesh.run(15);
            run(random.nextBoolean() ? 1 : 21, what);
            failingTarget = random.nextInt(TARGETS);
            run(1, what);
            failingTarget = -1;
            run(1, what);
            if (fault == Fault.RESTART || fault == Fault.PARTITION) {
                returning = victim;
                callsUntilReturn = 1 + random.nextInt(4);
            } else {
                repair(fault, victim);
            }
            evaluateWithoutScrape("at the end of " + what);
            assertThat(returning).isNull();
            run(3, "after " + what);
        }
    }

    private void countCall() {
        if (returning != null && --callsUntilReturn == 0) {
            repair(returning.running ? Fault.PARTITION : Fault.RESTART, returning);
            returning = null;
        }
    }

    private void repair(Fault fault, Host victim) {
        switch (fault) {
            case RESTART -> victim.start();
            case PARTITION -> victim.setReachable(true);
            case WIPE_SERIES -> {
                victim.directory
                        .resolve("series")
                        .toFile()
                        .renameTo(victim.directory.resolve("lost" + scrapes).toFile());
                victim.start();
            }
            case WIPE -> {
                mesh.hosts.remove(victim);
                mesh.add(victim.name, "zone0");
            }
            case REPLACE -> {
                victim.forget();
                gone.add(ref(victim));
                mesh.add("n" + scrapes, "zone1");
            }
        }
    }

    private List<Feed> openStore(Host host) {
        Duration days = Duration.ofDays(15);
        LocalSeries series = new LocalSeries(
                host.directory.resolve("series"),
                mesh.clock,
                () -> new SeriesConfig(new SeriesLimits(days, days, 1L << 30, 1_000, 1_000), 0, days, 1));
        stores.put(host, series);
        recorders.put(
                host,
                List.of(
                        new Recorder(Recorder.storeOf(series::appender)),
                        new Recorder(Recorder.storeOf(series::appender))));
        return List.of(new SeriesFeed(series, mesh.clock));
    }

    private void elect() throws ConfigException {
        leader = reachable().get(0);
        Map<String, Map<String, ActiveAlert>> open = new HashMap<>();
        if (actual != null) {
            actual.states.forEach(state -> open.put(state.rule.id(), state.alerts()));
        }
        RuleScheduler scheduler = new RuleScheduler(room -> new GroupRunner.Environment(
                this,
                undisturbed,
                recorders.get(leader).get(1),
                Runnable::run,
                () -> 0,
                () -> Duration.ZERO,
                rule -> open.getOrDefault(rule, Map.of()),
                room));
        scheduler.use(RulesConfigTest.read(RULES).groups);
        actual = scheduler.groups().get(0).runner;
    }

    private List<Host> reachable() {
        return mesh.hosts.stream()
                .filter(host -> host.isReachable() && host != silent)
                .toList();
    }

    private static Host owner(List<Host> hosts, int target) {
        return Collections.max(hosts, Comparator.comparingLong(host -> Labels.fingerprint(host.id + "t" + target)));
    }

    /** Each target but the first has made one backup, at the start. A node that is cut off goes on scraping too. */
    private void scrape(Host dying) throws StorageException {
        long now = mesh.clock.wallMillis();
        for (int target = 0; target < TARGETS; target++) {
            Map<String, Integer> values =
                    Map.of("up", target == failingTarget ? 0 : 1, "backups_total", target > 0 && scrapes > 0 ? 1 : 0);
            for (Map.Entry<String, Integer> value : values.entrySet()) {
                Labels labels = Labels.of("__name__", value.getKey(), "instance", "t" + target);
                undisturbed.series.get("whole").add(labels, Recorder.sample(now, value.getValue()));
                for (Host host : Stream.of(owner(reachable(), target), owner(mesh.hosts, target))
                        .distinct()
                        .filter(each -> each.running)
                        .toList()) {
                    Appender appender = stores.get(host).appender();
                    appender.add(labels, now, value.getValue());
                    appender.commit();
                    if (host == dying) {
                        withinLag.add(
                                labels + " " + now + " " + value.getValue().doubleValue());
                    }
                }
            }
        }
        scrapes++;
    }

    private void evaluate(String what) {
        expected.evaluate(mesh.clock.wallMillis(), false).join();
        actual.evaluate(mesh.clock.wallMillis(), false).join();
        for (int i = 0; i < actual.states.size(); i++) {
            RuleState state = actual.states.get(i);
            assertThat(state.error).as("%s: %s", what, state.rule.name()).isEmpty();
            assertThat(state.alerts().keySet())
                    .as("%s: %s %s", what, state.rule.name(), state.alerts())
                    .isEqualTo(expected.states.get(i).alerts().keySet());
        }
    }

    /** Nothing is recorded for an instance that only a copy has. The next round checks all that was recorded. */
    private void evaluateWithoutScrape(String what) {
        evaluate(what);
        withinLag.addAll(samples(undisturbed, "backups[1ms]"));
    }

    private void run(int rounds, String what) throws StorageException {
        for (int round = 0; round < rounds; round++) {
            scrape(null);
            mesh.run(2);
            long now = mesh.clock.wallMillis();
            evaluate(what);
            for (String query : List.of("up[1d]", "backups_total[1d]", "targets[1d]", "backups[1d]", "count(up)")) {
                Set<String> found = samples(this, query);
                Set<String> all = samples(undisturbed, query);
                assertThat(found.stream().filter(sample -> !all.contains(sample)))
                        .as("%s: wrong in %s", what, query)
                        .isEmpty();
                assertThat(all.stream().filter(sample -> !found.contains(sample) && !withinLag.contains(sample)))
                        .as("%s: missing in %s", what, query)
                        .isEmpty();
            }
            assertThat(samples(this, "sum(count_over_time(up[1d]))"))
                    .as(what)
                    .containsExactly(
                            "{} " + now + " " + (double) samples(this, "up[1d]").size());
            mesh.run(13);
        }
    }

    private Set<String> samples(Nodes nodes, String query) {
        return nodes.query(query, Steps.instant(mesh.clock.wallMillis()), Duration.ZERO, name -> true).series().stream()
                .flatMap(series -> IntStream.range(0, series.samples().size())
                        .mapToObj(i -> series.labels() + " " + series.samples().time(i) + " "
                                + series.samples().value(i)))
                .collect(Collectors.toSet());
    }

    private static NodeRef ref(Host host) {
        return NodeRef.newBuilder().setId(host.id.toString()).setName(host.name).build();
    }

    private CopiedSeries series(Host host) {
        return new CopiedSeries(stores.get(host), host.holder, host.presence, job -> false, mesh.clock);
    }

    @Override
    public String self() {
        return leader.name;
    }

    @Override
    public boolean isSettled() {
        return false;
    }

    @Override
    public Optional<RuleBatch> lastBatch(String group) {
        return Optional.empty();
    }

    @Override
    public CompletableFuture<Round> ask(RuleBatch batch) {
        List<NodeRef> down = mesh.hosts.stream()
                .filter(host -> !host.isReachable() || batch.getMissingList().contains(host.id.toString()))
                .map(NodeLossTest::ref)
                .toList();
        Map<NodeRef, RuleBatchReply> replies = new HashMap<>();
        for (Host host :
                reachable().stream().filter(each -> !down.contains(ref(each))).toList()) {
            RuleShard shard = new RuleShard(
                    host.name,
                    series(host)::currentView,
                    undisturbed,
                    recorders.get(host).get(0),
                    recorders.get(host).get(1),
                    () -> 1_000_000,
                    () -> 0);
            replies.put(
                    ref(host), shard.answer(batch, 1_000).setUpMillis(3_600_000).build());
        }
        List<Unreached> failed = Stream.ofNullable(silent)
                .map(NodeLossTest::ref)
                .filter(node -> !down.contains(node))
                .map(node -> Unreached.newBuilder().setNode(node).build())
                .toList();
        countCall();
        return CompletableFuture.completedFuture(new Round(replies, failed, down, gone, Map.of()));
    }

    private record HostShard(String name, SeriesSource source) implements Shard {
        @Override
        public CompletableFuture<PromQlShardReply> call(PromQlShardRequest request) {
            return CompletableFuture.completedFuture(ShardEvaluator.answer(request, LIMITS, source));
        }
    }

    @Override
    public QueryResult query(String text, Steps steps, Duration timeout, Predicate<String> names) {
        return query(
                text,
                steps,
                timeout,
                reachable().stream()
                        .filter(host -> names.test(host.name))
                        .map(NodeLossTest::ref)
                        .collect(Collectors.toSet()),
                mesh.hosts.stream()
                        .filter(host -> !host.isReachable())
                        .map(host -> host.id.toString())
                        .toList());
    }

    @Override
    public QueryResult query(String text, Steps steps, Duration timeout, Set<NodeRef> members, List<String> missing) {
        countCall();
        return Engine.query(
                text,
                steps,
                LIMITS,
                reachable().stream()
                        .filter(host -> members.contains(ref(host)))
                        .map(host -> new HostShard(
                                host.name, series(host).view(missing).all()))
                        .toList(),
                new Overlaps());
    }
}
