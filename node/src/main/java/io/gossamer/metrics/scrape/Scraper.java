package io.gossamer.metrics.scrape;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.SharedFilesConfig;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.outbound.HttpSender;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.inventory.targets.Discovery;
import io.gossamer.inventory.targets.TargetGroup;
import io.gossamer.metrics.client.AuthenticatedClient;
import io.gossamer.metrics.discovery.DnsDiscovery;
import io.gossamer.metrics.discovery.FileDiscovery;
import io.gossamer.metrics.discovery.HttpDiscovery;
import io.gossamer.metrics.discovery.PeerTargets;
import io.gossamer.metrics.series.Appender;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.mirror.Presence;
import io.gossamer.model.Member;
import io.gossamer.model.RaftView;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.proto.LocalTargets;
import io.gossamer.storage.database.StorageException;
import io.gossamer.text.CredentialMasker;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which targets this node scrapes, and runs a loop for each. A job's nodes all scrape its loopback targets. Any other target goes
 * to one of them by rendezvous hashing, which every node computes alone, so it moves when that node stops answering.
 */
public final class Scraper implements AutoCloseable {
    private static final Duration PLAN_PERIOD = Duration.ofSeconds(2);
    /** Jobs that appear this soon after the start were probably scraped before it. */
    private static final Duration STARTING = Duration.ofSeconds(30);

    /** A node notices after two probe periods that it hears nobody, and after about four that it has lost the voters. */
    private static final int CUT_OFF_PERIODS = 4;

    /** Well below the time that the leader waits for a node's part of a rule. */
    private static final Duration CATCH_UP_MAX = Duration.ofSeconds(6);

    private static final int TARGETS_MAX = 2_000;
    private static final int PROBLEMS_MAX = 5;

    private final NodeContext context;
    private final Presence presence;
    private final Supplier<RaftView> raft;
    private final PeerTargets peers;
    private final LastScrape lastScrape;
    private final WorkerPool lookups;
    private final WorkerPool nameLookups;
    private final long startNanos;
    private final LocalSeries series;

    /** Plans, parses and stores, so that at most one response is decoded at a time. */
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Niceness.threads("gossamer-scrape"));

    private final ScrapeBudget responses = new ScrapeBudget();
    private final ScrapeBudget remembered = new ScrapeBudget();
    private final List<BuiltInJob> builtIn = new CopyOnWriteArrayList<>();
    private final Discoveries discoveries = new Discoveries();
    private final Map<String, ScrapeLoop> loops = new ConcurrentHashMap<>();

    /** Relabelling is repeated only when a job or its groups change. */
    private Map<Source, Resolved> resolved = Map.of();

    private volatile List<String> problems = List.of();
    private volatile Set<Long> notScraped = Set.of();
    private final CompletableFuture<Boolean> caughtUp = new CompletableFuture<>();
    private volatile Optional<LocalTargets> localTargets = Optional.empty();

    /** Of the last plan, and no longer changed. */
    private volatile Assignment last;

    private long plans;

    /** When this node last noticed that it was cut off, until it has caught up. */
    private OptionalLong cutOffMillis = OptionalLong.empty();

    private @Nullable HttpSender http;
    private boolean started;

    private record Source(ScrapeJob job, List<TargetGroup> groups, Assignment.Scope scope) {}

    private record Resolved(Map<String, ScrapeTarget> byKey, List<String> problems) {}

    public Scraper(
            NodeContext context,
            Presence presence,
            Supplier<RaftView> raft,
            PeerTargets peers,
            LocalSeries series,
            LastScrape lastScrape) {
        this.context = context;
        this.presence = presence;
        this.raft = raft;
        this.peers = peers;
        last = new Assignment(presence.view(), false);
        this.lastScrape = lastScrape;
        lookups = new WorkerPool(Niceness.threads("gossamer-scrape-takeover"), 1, context.apiTally());
        nameLookups = new WorkerPool(Niceness.threads("gossamer-scrape-dns"), 8, context.apiTally());
        startNanos = context.clock().monotonicNanos();
        this.series = series;
        addDiscovery(FileDiscovery.KEY, entry -> new FileDiscovery(entry, this::files));
        addDiscovery(DnsDiscovery.KEY, entry -> DnsDiscovery.open(entry, nameLookups, context.clock()));
        addDiscovery(
                HttpDiscovery.KEY,
                entry -> HttpDiscovery.open(
                        entry, new AuthenticatedClient(http(), this::files), thread, context.clock()));
    }

    public void addDiscovery(ConfigKey<?> key, Discovery.Factory factory) {
        discoveries.add(key.path(), factory);
    }

    private SharedFilesConfig files() {
        return context.config().section(SharedFilesConfig.SECTION);
    }

    /** Starts the thread once there is a job. Call it after each change of the configuration. */
    public synchronized void startIfNeeded() {
        if (!started
                && !thread.isShutdown()
                && (!builtIn.isEmpty()
                        || !context.config()
                                .section(ScrapeConfig.SECTION)
                                .jobs()
                                .isEmpty())) {
            started = true;
            context.scheduler().every(thread, PLAN_PERIOD, "Scrape planning", this::plan);
        }
    }

    public void addJob(BuiltInJob job) {
        builtIn.add(job);
    }

    public Set<String> takenOver() {
        return last.takenOver;
    }

    /** Hashes of the instances and nodes of the remote targets that this node does not scrape, or has not scraped yet. */
    public Set<Long> notScraped() {
        return notScraped;
    }

    /** Whether a job has no running node. */
    public boolean isOrphaned(String job) {
        return last.orphaned.contains(job);
    }

    /** Completes within seconds of the start, once the series that vanished while this node was down have been ended. */
    public CompletableFuture<Boolean> caughtUp() {
        return context.config().section(ScrapeConfig.SECTION).jobs().isEmpty()
                ? CompletableFuture.completedFuture(true)
                : caughtUp.completeOnTimeout(false, CATCH_UP_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }

    private boolean isCutOff() {
        RaftView group = raft.get();
        return Assignment.isCutOff(
                presence.view(), group.voterNodes(), group.leader().isPresent());
    }

    private Duration cutOffNotice() {
        return presence.view().members().size() < 2
                ? Duration.ZERO
                : context.config().membership().probePeriod().multipliedBy(CUT_OFF_PERIODS);
    }

    /** Empty until the first plan. */
    public synchronized Optional<LocalTargets> localTargets() {
        return started ? localTargets : Optional.of(LocalTargets.getDefaultInstance());
    }

    public List<TargetStatus> targets() {
        return loops.values().stream().map(ScrapeLoop::status).toList();
    }

    /** Problems are faults of the configuration. A target that is down is not one: that shows in its series {@code up}. */
    public void register(Registry registry) {
        peers.register(registry.rpcs());
        registry.addProblems(() -> problems);
        registry.limits()
                .watch(
                        (ScrapeLoop.RESPONSE_BYTES_MAX >> 20) + " MiB of scrape responses at once",
                        "scrapes skipped",
                        "give the jobs more nodes or longer intervals",
                        responses::refusals);
    }

    private void plan() {
        List<ScrapeJob> jobs = context.config().section(ScrapeConfig.SECTION).jobs();
        Assignment assignment = new Assignment(presence.view(), presence.isAlone());
        List<String> found = new ArrayList<>();
        Map<Source, Resolved> current = new HashMap<>();
        Map<String, ScrapeTarget> mine = assignment.mine;
        Set<Discoveries.Entry> used = new HashSet<>();
        for (ScrapeJob job : jobs) {
            List<Member> nodes = assignment.nodes(job);
            boolean takesPart = nodes.stream().anyMatch(member -> member.id().equals(context.self()));
            Consumer<String> report =
                    problem -> found.add("Scrape job " + Formats.quote(job.name()) + ": " + Escape.line(problem));
            if (nodes.isEmpty()) {
                report.accept("no running node matches " + job.nodes().text()
                        + ", so nothing is scraped; change its nodes or tag a node");
            }
            List<Discoveries.Entry> entries = takesPart ? job.discoveries() : List.of();
            used.addAll(entries);
            if (!takesPart) {
                assignment.skip(job, nodes);
            }
            peers.exchange(
                    job.name(),
                    entries.stream()
                            .flatMap(entry -> discoveries.get(entry).pollings().stream())
                            .toList(),
                    nodes);
            for (Source source : sources(job, entries, report)) {
                Resolved targets = current.computeIfAbsent(
                        source, absent -> resolved.containsKey(source) ? resolved.get(source) : resolve(source));
                targets.problems().forEach(report);
                assignment.add(job, targets.byKey(), source.scope());
            }
        }
        for (BuiltInJob own : builtIn) {
            if (jobs.stream().noneMatch(job -> job.name().equals(own.name))) {
                Resolved targets = current.computeIfAbsent(
                        new Source(own.job(), own.targets.groups(found::add), Assignment.Scope.NODE),
                        source -> resolved.containsKey(source) ? resolved.get(source) : resolve(source));
                targets.problems()
                        .forEach(problem -> found.add("Scrape job " + own.name + ": " + Escape.line(problem)));
                mine.putAll(targets.byKey());
            }
        }
        mine.putAll(assignment.unattended);
        if (mine.size() > TARGETS_MAX) {
            found.add(
                    0,
                    "Limit of " + TARGETS_MAX + " scrape targets per node reached: " + (mine.size() - TARGETS_MAX)
                            + " are not scraped; give their jobs more nodes");
            mine.keySet().stream().skip(TARGETS_MAX).toList().forEach(mine::remove);
        }
        discoveries.retain(used);
        peers.publish();
        resolved = current;
        problems = found.stream().limit(PROBLEMS_MAX).toList();
        run(assignment);
        last = assignment;
        notScraped = findNotScraped();
        localTargets = Optional.of(describeLocal());
        catchUp(!used.isEmpty());
    }

    private Set<Long> findNotScraped() {
        Function<Labels, Stream<Long>> hashes = labels -> Stream.of(labels.get("instance"), labels.get("node"))
                .filter(value -> !value.isEmpty())
                .map(value -> Labels.fingerprint(value));
        Set<Long> found = last.remote.values().stream()
                .map(ScrapeTarget::labels)
                .flatMap(hashes)
                .collect(Collectors.toCollection(HashSet::new));
        targets().stream()
                .filter(target -> !target.health().equals("unknown"))
                .map(TargetStatus::labels)
                .flatMap(hashes)
                .forEach(found::remove);
        return found;
    }

    /** The targets that nobody scrapes if this node is lost. */
    private LocalTargets describeLocal() {
        LocalTargets.Builder local = LocalTargets.newBuilder();
        Stream.concat(last.local.stream(), last.sole.stream())
                .forEach(key -> Optional.ofNullable(last.mine.get(key))
                        .ifPresent(target -> local.addTargetsBuilder()
                                .addAllLabels(List.of(
                                        target.labels().with(Labels.NAME, "up").toArray()))
                                .setIntervalMillis(target.interval().toMillis())
                                .setRemoteJob(
                                        last.sole.contains(key) ? target.job().name() : "")));
        return local.build();
    }

    private void catchUp(boolean discovers) {
        if (isCutOff()) {
            cutOffMillis = OptionalLong.of(context.clock().wallMillis());
        } else if (cutOffMillis.isPresent()) {
            long millis = cutOffMillis.getAsLong();
            cutOffMillis = OptionalLong.empty();
            last.mine.forEach((key, target) -> {
                if (last.movable.contains(key)) {
                    lookups.execute(() -> endMissed(target, millis));
                }
            });
        }
        // Discovered targets arrive with the second plan.
        if (++plans == (discovers ? 2 : 1)) {
            lookups.execute(() -> caughtUp.complete(true));
        }
    }

    private void endMissed(ScrapeTarget target, long beforeMillis) {
        try {
            if (!isCutOff()) {
                Appender appender = series.appender();
                lastScrape.endMissed(target.labels(), beforeMillis, appender);
                appender.commit();
            }
        } catch (QueryException | CallFailure | StorageException failed) {
            // They end with the lookback.
        }
    }

    /** The targets that the job's nodes divide, and those that only this node has found. */
    private List<Source> sources(ScrapeJob job, List<Discoveries.Entry> entries, Consumer<String> report) {
        List<TargetGroup> shared = new ArrayList<>(job.groups());
        List<TargetGroup> own = new ArrayList<>();
        List<TargetGroup> ofLeader = new ArrayList<>();
        for (Discoveries.Entry entry : entries) {
            Discovery discovery = discoveries.get(entry);
            String position = entry.positionIn(entries);
            for (TargetGroup group : discovery.groups(problem -> report.accept(position + problem))) {
                (!discovery.isPerNode() ? shared : discovery.followsLeader(group) ? ofLeader : own).add(group);
            }
        }
        return List.of(
                new Source(job, shared, Assignment.Scope.JOB),
                new Source(job, own, Assignment.Scope.NODE),
                new Source(job, ofLeader, Assignment.Scope.LEADER));
    }

    private Resolved resolve(Source source) {
        Resolved targets = new Resolved(new TreeMap<>(), new ArrayList<>());
        for (TargetGroup group : source.groups()) {
            for (String address : group.targets()) {
                try {
                    ScrapeTarget.of(
                                    source.job(),
                                    address,
                                    group.labels(),
                                    context.config().node().name())
                            .ifPresent(target -> targets.byKey().put(target.key(), target));
                } catch (IllegalArgumentException invalid) {
                    // What precedes an at sign would be a credential.
                    targets.problems()
                            .add("target "
                                    + Escape.truncate(
                                            CredentialMasker.mask(address.substring(address.lastIndexOf('@') + 1)), 100)
                                    + " is not scraped: " + invalid.getMessage());
                }
            }
        }
        Set<Labels> seen = new HashSet<>();
        targets.byKey().values().stream()
                .map(ScrapeTarget::labels)
                .filter(labels -> !seen.add(labels))
                .distinct()
                .forEach(labels -> targets.problems()
                        .add("several targets have the labels " + Escape.truncate(labels.toString(), 200)
                                + ", so their series are mixed; give each a label of its own"));
        return targets;
    }

    private void run(Assignment assignment) {
        for (String key : List.copyOf(loops.keySet())) {
            if (!assignment.mine.containsKey(key)) {
                Objects.requireNonNull(loops.remove(key)).stop(continuesElsewhere(key, assignment));
            }
        }
        assignment.mine.forEach((key, target) -> loops.computeIfAbsent(key, absent -> start(target, assignment))
                .retarget(target, assignment.movable.contains(key)));
    }

    private boolean continuesElsewhere(String key, Assignment next) {
        ScrapeTarget remote = last.remote.get(key);
        return next.elsewhere.contains(key)
                || (remote != null
                        && next.discoveredElsewhere.contains(remote.job().name()))
                || (last.ofLeader.contains(key) && !raft.get().isLeader());
    }

    private ScrapeLoop start(ScrapeTarget target, Assignment assignment) {
        String key = target.key();
        boolean local = assignment.local.contains(key);
        ScrapeLoop loop = new ScrapeLoop(
                new ScrapeLoop.Environment(
                        context, thread, http(), series, responses, remembered, this::isCutOff, this::cutOffNotice),
                target);
        boolean starting = context.clock().monotonicNanos() - startNanos < STARTING.toNanos();
        if (starting && assignment.movable.contains(key)) {
            // The first scrape may be dated a little earlier than now.
            long before = context.clock().wallMillis() - 1_000;
            lookups.execute(() -> endMissed(target, before));
        }
        if (starting || last.elsewhere.contains(key) || assignment.ofLeader.contains(key)) {
            loop.afterFirstScrape(millis -> lookups.execute(() -> endInherited(loop, target, millis, local)));
        }
        loop.scheduleNext();
        return loop;
    }

    private void endInherited(ScrapeLoop loop, ScrapeTarget target, long millis, boolean local) {
        try {
            Set<Labels> inherited = lastScrape.series(target.labels(), millis, !local && !presence.isAlone());
            context.scheduler()
                    .after(thread, Duration.ZERO, "Ending vanished series", () -> loop.endInherited(inherited, millis));
        } catch (QueryException | CallFailure failed) {
            // They end with the lookback.
        }
    }

    private synchronized HttpSender http() {
        if (http == null) {
            http = new HttpSender("gossamer-scrape-http");
        }
        return http;
    }

    @Override
    public synchronized void close() {
        thread.shutdownNow();
        lookups.close(Duration.ZERO);
        nameLookups.close(Duration.ZERO);
        discoveries.retain(Set.of());
        if (http != null) {
            http.close();
        }
    }
}
