package io.gossamer.diagnosis;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.AlertingModule;
import io.gossamer.alerting.mute.Maintenance;
import io.gossamer.control.ControlView;
import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.detect.target.TargetJudgement;
import io.gossamer.diagnosis.source.ExporterSource;
import io.gossamer.diagnosis.source.NginxSites;
import io.gossamer.diagnosis.source.StoppedHostSource;
import io.gossamer.diagnosis.source.TargetSource;
import io.gossamer.diagnosis.source.UnitSource;
import io.gossamer.history.changes.ChangeLog;
import io.gossamer.inventory.LocalPrograms;
import io.gossamer.inventory.Platform;
import io.gossamer.mirror.HostQuery;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.proto.Change;
import io.gossamer.proto.ListChangesReply;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TopologyPart;
import io.gossamer.proto.TopologyRequest;
import io.gossamer.proto.TopologyShardGrpc;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.telemetry.TelemetryModule;
import io.gossamer.telemetry.query.StoreQueries;
import io.gossamer.text.HostNames;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Source;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Feeds this node's sources, serves its part of the topology, and fetches those of other nodes. Its thread starts with the first incident. */
public final class TopologyModule implements NodeModule, Neighbourhood {
    private static final Logger LOG = LoggerFactory.getLogger(TopologyModule.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long LOOKUP_MILLIS = 200;
    private static final int NAMES_MAX = 128;

    private final NodeContext context;
    private final MembershipModule membership;
    private final StoreQueries traces;
    private final ChangeLog changes;
    private final Platform platform;
    private final WorkerPool reader;
    private final LocalSources sources;
    private final HostQuery<TopologyRequest, TopologyPart> query;

    /** The addresses of the targets' host names, and the names of outside addresses, as they were looked up in {@link #namesMinute}. */
    private final Map<String, CompletableFuture<List<String>>> names = new HashMap<>();

    /** By the host name of a target, the node to which it was last resolved. For recordings. */
    private final Map<String, String> targetHosts = new ConcurrentHashMap<>();

    private long namesMinute;
    private volatile long consultedMillis;
    private volatile List<StoppedHostSource.Host> stopped = List.of();
    private volatile Optional<MeshPicture> latest = Optional.empty();
    private volatile Collection<TargetRecord> targets = List.of();

    public TopologyModule(
            NodeContext context,
            MembershipModule membership,
            AlertingModule alerting,
            LocalPrograms host,
            TelemetryModule telemetry,
            Topic<List<LoggedRequest>> loggedRequests,
            UnaryOperator<String> withoutLogHeader,
            StoreQueries traces,
            Platform platform,
            SeriesSource series,
            Topic<List<LinkSummary>> linkWindows,
            ChangeLog changes) {
        this.platform = platform;
        this.context = context;
        this.membership = membership;
        this.traces = traces;
        this.changes = changes;
        String node = context.config().node().name();
        sources = new LocalSources(node, context.clock(), withoutLogHeader);
        host.sockets().subscribe(sources.sockets::add);
        loggedRequests.subscribe(sources.requests::add);
        sources.requests.askForNginxUpstreams(new NginxSites(node, Path.of("/proc"), context.clock()));
        telemetry.hostLogs().subscribe(sources.logs::add);
        telemetry.sentLogs().subscribe(sources.logs::addSent);
        telemetry.deletedLogs().subscribe(deleted -> sources.logs.forget(deleted::mayContain));
        linkWindows.subscribe(closed -> closed.stream()
                .filter(each -> each.counts().lost() > 0)
                .map(this::lossOf)
                .forEach(sources.links::add));
        sources.add(new ExporterSource(node, series));
        sources.add(new UnitSource(node, host::failedUnits));
        sources.add(platform.source());

        alerting.evaluations().subscribe(picture -> {
            latest = Optional.of(picture);
            stopped = stoppedHosts(picture);
            targets = picture.control().targets().values();
        });

        reader = new WorkerPool(Niceness.threads("gossamer-topology"), 1, context.apiTally());
        query = new HostQuery<>(membership, TopologyShardGrpc.getReadTopologyMethod(), request -> {
            host.watchClosely();
            consultedMillis = context.clock().wallMillis();
            return reader.submit(() -> sources.read(request));
        });
    }

    private ProbeWindow lossOf(LinkSummary link) {
        return ProbeWindow.newBuilder()
                .setTo(nameOf(link.link().to()))
                .setStartNanos(link.window().startUnixMillis() * 1_000_000)
                .setEndNanos(link.window().endUnixMillis() * 1_000_000)
                .setSent(link.counts().sent())
                .setLost(link.counts().lost())
                .setSelfImpaired(link.selfImpaired())
                .setDown(link.state() == LinkState.DOWN)
                .build();
    }

    public LocalSources sources() {
        return sources;
    }

    /** When this node last took part in an analysis. */
    public long consultedMillis() {
        return consultedMillis;
    }

    @Override
    public void register(Registry registry) {
        query.register(registry.rpcs());
    }

    /** Only the name of a target is looked up in DNS. Any other comes from a log or a span, where a stranger may have put it. */
    @Override
    public Optional<String> nodeAt(String address) {
        return platform.nodeAt(address).or(() -> traces.nodeAt(address)).or(() -> nodeOfTarget(address));
    }

    private Optional<String> nodeOfTarget(String name) {
        Optional<String> node = lookUp(name).stream()
                .flatMap(each -> traces.nodeAt(each).stream())
                .findFirst();
        node.ifPresent(found -> {
            targetHosts.keySet().removeIf(known -> !isOfTarget(known));
            targetHosts.put(name, found);
        });
        return node;
    }

    Map<String, String> targetHosts() {
        return Map.copyOf(targetHosts);
    }

    /** A target's name is the one that its users know. A reverse lookup often gives only the hosting provider's. */
    @Override
    public Optional<String> nameAt(String address) {
        long deadline = context.clock().monotonicNanos() + 1_000_000 * LOOKUP_MILLIS;
        return targets.stream()
                .flatMap(target -> TargetSource.host(target).stream())
                .distinct()
                .limit(NAMES_MAX / 2)
                .takeWhile(name -> context.clock().monotonicNanos() < deadline)
                .filter(name -> lookUp(name).contains(address))
                .findFirst()
                .or(() -> lookUp(address, TopologyModule::namesOf).stream().findFirst());
    }

    private List<String> lookUp(String name) {
        return !HostNames.isAddress(name) && isOfTarget(name) ? lookUp(name, TopologyModule::addressesOf) : List.of();
    }

    private boolean isOfTarget(String name) {
        return targets.stream().anyMatch(target -> TargetSource.host(target).equals(Optional.of(name)));
    }

    private synchronized List<String> lookUp(String name, Function<String, List<String>> resolver) {
        long minute = context.clock().wallMillis() / 60_000;
        if (minute != namesMinute) {
            namesMinute = minute;
            names.values().removeIf(CompletableFuture::isDone);
        }
        if (!names.containsKey(name)
                && names.size() < NAMES_MAX
                && names.values().stream().allMatch(CompletableFuture::isDone)) {
            CompletableFuture<List<String>> lookup = CompletableFuture.supplyAsync(
                    () -> resolver.apply(name), context.scheduler().lookups());
            names.put(name, lookup);
            return await(lookup, LOOKUP_MILLIS).orElse(List.of());
        }
        return Optional.ofNullable(names.get(name))
                .map(lookup -> lookup.getNow(List.of()))
                .orElse(List.of());
    }

    private static List<String> namesOf(String address) {
        try {
            return Stream.of(InetAddress.getByName(address).getCanonicalHostName())
                    .filter(name -> !HostNames.isAddress(name))
                    .toList();
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }

    private static List<String> addressesOf(String name) {
        try {
            return Stream.of(InetAddress.getAllByName(name))
                    .map(InetAddress::getHostAddress)
                    .toList();
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }

    private static List<StoppedHostSource.Host> stoppedHosts(MeshPicture picture) {
        ControlView view = picture.control();
        return picture.members().stream()
                .filter(member -> member.state() == MemberState.STOPPED)
                .map(member -> new StoppedHostSource.Host(
                        member.name(),
                        picture.wallUnixMillis() - (picture.nowNanos() - member.stateSinceNanos()) / 1_000_000,
                        view.isDrained(member.id(), view.stateNanos())
                                ? "drained"
                                : Maintenance.covers(view, member.name(), view.stateNanos()) ? "in maintenance" : ""))
                .toList();
    }

    @Override
    public Source stoppedHosts() {
        return new StoppedHostSource(stopped);
    }

    @Override
    public void observeCluster(Inquiry inquiry, Facts facts) {
        platform.clusterSource().observe(inquiry, facts);
    }

    @Override
    public String nameOf(NodeId node) {
        return membership.view().member(node).map(Member::name).orElse("");
    }

    @Override
    public List<String> nodes() {
        return membership.view().members().stream()
                .filter(member -> member.state() == MemberState.ALIVE)
                .map(Member::name)
                .toList();
    }

    @Override
    public List<TopologyPart> ask(Set<String> nodes, TopologyRequest request) {
        consultedMillis = context.clock().wallMillis();
        long deadline = context.clock().monotonicNanos() + TIMEOUT.toNanos();
        // Each is asked by itself, so that a silent one does not hold back the others' parts.
        List<CompletableFuture<HostQuery.Replies<TopologyPart>>> pending = membership.view().members().stream()
                .filter(member -> nodes.contains(member.name()))
                .map(member -> query.ask(List.of(membership.directory().ref(member.id())), request))
                .toList();
        return pending.stream()
                .flatMap(reply -> await(reply, (deadline - context.clock().monotonicNanos()) / 1_000_000).stream())
                .flatMap(reply -> reply.replies().stream())
                .toList();
    }

    @Override
    public List<Change> changes(long fromMillis, long toMillis) {
        return await(changes.list(fromMillis, toMillis), TIMEOUT.toMillis())
                .map(ListChangesReply::getChangesList)
                .orElse(List.of());
    }

    @Override
    public Map<String, String> probeErrors(String target) {
        Map<String, String> errors = new TreeMap<>();
        latest.ifPresent(picture -> Optional.ofNullable(
                        picture.control().targets().get(target))
                .stream()
                .flatMap(known -> TargetJudgement.current(picture, known).stream())
                .forEach(probe ->
                        errors.put(nameOf(probe.reporter()), probe.summary().getLastError())));
        return errors;
    }

    private static <T> Optional<T> await(CompletableFuture<T> reply, long millis) {
        try {
            return Optional.of(reply.get(millis, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException failed) {
            LOG.debug("The analysis goes on without a reply", failed);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        reader.close();
    }
}
