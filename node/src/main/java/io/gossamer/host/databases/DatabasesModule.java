package io.gossamer.host.databases;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.time.TimeRange;
import io.gossamer.host.watch.HostWatchModule;
import io.gossamer.inventory.RiskKind;
import io.gossamer.inventory.SocketPath;
import io.gossamer.mirror.HostQuery;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.ConnectDatabaseReply;
import io.gossamer.proto.Database;
import io.gossamer.proto.DatabaseSocket;
import io.gossamer.proto.DatabaseWatchGrpc;
import io.gossamer.proto.DatabasesReply;
import io.gossamer.proto.DatabasesRequest;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.topology.Product;
import io.gossamer.topology.Source;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** Connects this host's databases on request, and serves what they show. Until then it starts no thread and loads no driver. */
public final class DatabasesModule implements NodeModule {
    private static final int DATABASES_MAX = 8;
    private static final Duration DEFAULT_RANGE = Duration.ofMinutes(15);
    private static final Set<Product> READABLE = Set.of(Product.POSTGRESQL, Product.MARIADB, Product.MYSQL);

    private final NodeContext context;
    private final MembershipModule membership;
    private final HostWatchModule host;
    private final Runnable startRecording;
    private final String node;
    private final DatabaseFile file;
    private final StatementHistory history;
    private final HostQuery<DatabasesRequest, DatabasesReply> query;

    /** By socket. After the start, only the thread for files changes it. */
    private final Map<String, DatabaseMonitor> monitors = new ConcurrentSkipListMap<>();

    private volatile List<String> fileProblems = List.of();

    /**
     * @param stored this node's series
     * @param startRecording makes this node record what it exports
     */
    public DatabasesModule(
            NodeContext context,
            MembershipModule membership,
            HostWatchModule host,
            SeriesSource stored,
            Runnable startRecording) {
        this.context = context;
        this.membership = membership;
        this.host = host;
        this.startRecording = startRecording;
        node = context.config().node().name();
        file = new DatabaseFile(context.dataDirectory());
        history = new StatementHistory(node, stored);
        query = new HostQuery<>(membership, DatabaseWatchGrpc.getLocalDatabasesMethod(), this::listLocal);
    }

    /** What the databases add to the analysis of an incident. It must follow the source of sockets. */
    public Source source() {
        return new DatabaseSource(monitors.values(), history);
    }

    @Override
    public void register(Registry registry) {
        RpcRegistry rpcs = registry.rpcs();
        query.register(rpcs);
        rpcs.async(DatabaseWatchGrpc.getDatabasesMethod(), Permission.READ, (request, caller) -> list(request));
        rpcs.async(DatabaseWatchGrpc.getConnectDatabaseMethod(), Permission.ADMIN, (socket, caller) -> connect(socket));
        rpcs.async(
                DatabaseWatchGrpc.getDisconnectDatabaseMethod(),
                Permission.ADMIN,
                (socket, caller) -> disconnect(socket));
        MultiCollector series = () -> DatabaseSeries.of(monitors.values());
        registry.metrics().meters().getPrometheusRegistry().register(series);
        registry.addProblems(
                () -> Stream.concat(fileProblems.stream(), unreadable().map(DatabasesModule::withStep))
                        .toList());
        host.addRisks(() -> unreadable()
                .map(each -> RiskKind.UNWATCHED
                        .of(node, each.getSocket(), step(each))
                        .setSummary(each.getProblem())
                        .build()));
        host.addRules((conditions, config) -> states().forEach(each -> DatabaseRules.judge(each, conditions, config)));
        host.annotateWith(this::suggest);
        // A server that is down or hung has the alerts of any program.
        host.warnIfBlind(
                "databases",
                () -> monitors.values().stream()
                        .filter(DatabaseMonitor::refuses)
                        .map(monitor -> withStep(monitor.state()))
                        .findFirst());
    }

    private Stream<Database> unreadable() {
        return states().filter(each -> !each.getProblem().isEmpty());
    }

    private static String withStep(Database database) {
        return database.getProblem() + ". " + step(database);
    }

    private static String step(Database database) {
        return database.getDenied()
                ? "Run `gossamer databases connect " + database.getSocket() + "` on that host."
                : "If it is gone for good, run `gossamer databases disconnect " + database.getSocket()
                        + "` on that host.";
    }

    @Override
    public void start() {
        if (!host.isEnabled()) {
            return;
        }
        try {
            for (Database saved : file.load()) {
                DatabaseMonitor monitor = monitor(new SocketPath(saved.getSocket()), saved.getName());
                monitors.put(saved.getSocket(), monitor);
                monitor.start(context.scheduler()).thenRun(startRecording);
            }
        } catch (DataDirectoryException | InvalidProtocolBufferException | IllegalArgumentException damaged) {
            fileProblems = List.of("Failed to read the list of connected databases: " + damaged.getMessage()
                    + ". Run `gossamer databases connect` again.");
        }
    }

    private DatabaseMonitor monitor(SocketPath socket, String name) {
        return new DatabaseMonitor(node, socket, name, context.clock(), host::servers);
    }

    private Stream<Database> states() {
        return monitors.values().stream().map(DatabaseMonitor::state);
    }

    private HostPrograms suggest(HostPrograms listed) {
        List<String> names = listed.getProgramsList().stream()
                .filter(program -> program.getContainer().isEmpty() && program.getListenersCount() > 0)
                .filter(program -> Product.ofCommand(program.getCommand())
                        .filter(READABLE::contains)
                        .isPresent())
                .map(Program::getName)
                .filter(name -> states().noneMatch(each -> each.getName().equals(name)))
                .toList();
        return names.isEmpty()
                ? listed
                : listed.toBuilder()
                        .addNotes("To see the statements, locks and replication of " + String.join(" and ", names)
                                + ", run `sudo gossamer databases connect` on that host.")
                        .build();
    }

    private CompletableFuture<ConnectDatabaseReply> connect(DatabaseSocket request) {
        SocketPath socket = new SocketPath(request.getPath());
        if (!host.isEnabled()) {
            throw new CallFailure(
                    CallFailure.Kind.CONFLICT,
                    "this node does not watch its host",
                    "that needs Linux, host.enabled and host.watch");
        }
        DatabaseMonitor monitor = monitor(
                socket,
                socket.postgresPort().isPresent() ? Product.POSTGRESQL.title() : DatabaseMonitor.MARIADB_OR_MYSQL);
        return monitor.start(context.scheduler())
                .thenApplyAsync(
                        first -> {
                            if (first.getProblem().isEmpty()) {
                                add(monitor);
                            }
                            return ConnectDatabaseReply.newBuilder()
                                    .setDatabase(first)
                                    .setUser(DatabaseMonitor.USER)
                                    .build();
                        },
                        context.scheduler().files())
                .whenComplete((reply, failure) -> {
                    if (!monitors.containsValue(monitor)) {
                        monitor.close();
                    }
                });
    }

    private void add(DatabaseMonitor monitor) {
        String path = monitor.socket.path();
        List<Database> all =
                Stream.concat(others(path), Stream.of(monitor.state())).toList();
        if (all.size() > DATABASES_MAX) {
            throw CallFailure.invalid("a host can connect " + DATABASES_MAX + " databases", "disconnect another one");
        }
        save(all);
        DatabaseMonitor replaced = monitors.put(path, monitor);
        if (replaced != null) {
            replaced.close();
        }
        startRecording.run();
    }

    private CompletableFuture<ChangeReply> disconnect(DatabaseSocket request) {
        String path = new SocketPath(request.getPath()).path();
        return CompletableFuture.supplyAsync(
                () -> {
                    DatabaseMonitor monitor = monitors.get(path);
                    if (monitor == null) {
                        throw new CallFailure(
                                CallFailure.Kind.NOT_FOUND,
                                "no database is connected at " + path + " on " + node,
                                "`gossamer databases` lists them; run this command on the database's host");
                    }
                    save(others(path).toList());
                    monitors.remove(path);
                    monitor.close();
                    return ChangeReply.newBuilder()
                            .setText("Disconnected " + DatabaseRules.subject(monitor.state()) + ". Its role "
                                    + DatabaseMonitor.USER + " remains until you drop it.")
                            .build();
                },
                context.scheduler().files());
    }

    private Stream<Database> others(String path) {
        return states().filter(each -> !each.getSocket().equals(path));
    }

    private void save(List<Database> databases) {
        try {
            file.save(databases);
            fileProblems = List.of();
        } catch (DataDirectoryException e) {
            throw new CallFailure(
                    CallFailure.Kind.UNAVAILABLE,
                    "failed to save the list of databases: " + e.getMessage(),
                    "check the data directory",
                    e);
        }
    }

    private CompletableFuture<DatabasesReply> list(DatabasesRequest request) {
        range(request); // A bad range is the caller's error, and not that of each node.
        return (request.getNode().isEmpty()
                        ? query.askAll(request)
                        : query.ask(List.of(membership.directory().resolve(request.getNode())), request))
                .thenApply(all -> DatabasesReply.newBuilder()
                        .addAllDatabases(all.replies().stream()
                                .flatMap(reply -> reply.getDatabasesList().stream())
                                .sorted(Comparator.comparing(Database::getNode))
                                .toList())
                        .addAllUnreached(all.unreached())
                        .build());
    }

    private TimeRange range(DatabasesRequest request) {
        return TimeRange.parse(
                request.getSince(),
                request.getUntil(),
                DEFAULT_RANGE,
                context.clock().wallMillis());
    }

    private CompletableFuture<DatabasesReply> listLocal(DatabasesRequest request) {
        if (monitors.isEmpty() || !request.getStatements()) {
            return CompletableFuture.completedFuture(reply(states()));
        }
        TimeRange range = range(request);
        long from = range.startMillis();
        return context.scheduler()
                .readers()
                .submit(() -> reply(states().map(
                                each -> history.addTo(each, from - TimeRange.DAY_MILLIS, from, range.endMillis()))));
    }

    private static DatabasesReply reply(Stream<Database> databases) {
        return DatabasesReply.newBuilder().addAllDatabases(databases.toList()).build();
    }

    @Override
    public void close() {
        monitors.values().forEach(DatabaseMonitor::close);
    }
}
