package io.gossamer.history.reports;

import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.http.Operation;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.QueryParameters;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.HistoryModule;
import io.gossamer.history.reports.export.Exporter;
import io.gossamer.history.reports.export.FileSink;
import io.gossamer.history.reports.statuspage.StatusPageSource;
import io.gossamer.history.timeline.MeshTimeline;
import io.gossamer.model.RaftView;
import io.gossamer.network.targets.TargetsModule;
import io.gossamer.notify.Mailer;
import io.gossamer.proto.Event;
import io.gossamer.proto.HistorySumsGrpc;
import io.gossamer.proto.NetworkReport;
import io.gossamer.proto.ReportRequest;
import io.gossamer.proto.ReportsGrpc;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.ServiceObjective;
import io.gossamer.proto.ServiceObjectivesRequest;
import io.gossamer.proto.TableExportRequest;
import io.gossamer.proto.TimelineEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;

/** Serves reports, exports and the status page as files, and mails scheduled reports. Has no thread while it is unused. */
public final class ReportsModule implements NodeModule {
    private static final Duration SCHEDULE_CHECK = Duration.ofSeconds(10);
    private static final Duration LEADER_HEAD_START = Duration.ofMinutes(15);
    private static final Duration TURN = Duration.ofMinutes(5);

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final HistoryModule history;
    private final TargetsModule targets;
    private final TraceSource traces;
    private final Function<ServiceObjectivesRequest, List<ServiceObjective>> budgets;
    private final ReportMailer mailer;
    private final WorkerPool mailThread;
    private final AtomicBoolean mailing = new AtomicBoolean();

    public ReportsModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            HistoryModule history,
            TargetsModule targets,
            TraceSource traces,
            Function<ServiceObjectivesRequest, List<ServiceObjective>> budgets,
            Mailer mail) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.history = history;
        this.targets = targets;
        this.traces = traces;
        this.budgets = budgets;
        this.mailer = new ReportMailer(new MailEnvironment(), mail);
        this.mailThread = new WorkerPool(Niceness.threads("gossamer-reports"), 1, context.apiTally());
    }

    @Override
    public void register(Registry registry) {
        FileEndpoints files = new FileEndpoints(registry, context.apiTally());
        files.addRpc(ReportsGrpc.getReportMethod(), this::writeReport);
        files.addRpc(ReportsGrpc.getExportTableMethod(), this::writeExport);
        files.addRpc(ReportsGrpc.getStatusPageMethod(), (request, sink) -> writeStatusPage(sink));
        files.addRoute(
                        "/report",
                        call -> QueryParameters.read(ReportRequest.getDefaultInstance(), call.parameters()),
                        this::writeReport)
                .serves(Operation.file(ReportsGrpc.getReportMethod(), "A report on availability and latency."));
        files.addRoute("/export/{file}", ReportsModule::exportRequest, this::writeExport)
                .serves(Operation.file(
                                ReportsGrpc.getExportTableMethod(),
                                "One table of history. The file's name is the table and the format, such as links.csv.")
                        .without("table"));
        history.nodes().serve(registry.rpcs(), ReportsGrpc.getScanSpansMethod(), Permission.PEER, traces::spans);
        history.nodes().serveSums(registry.rpcs(), HistorySumsGrpc.getSumPeriodMethod(), ReportBuilder::fold);
        registry.addProblems(() -> mailer.problems(config()));
    }

    private static TableExportRequest exportRequest(HttpCall call) {
        String[] file = call.variable("file").split("\\.", 2);
        TableExportRequest.Builder request =
                QueryParameters.read(TableExportRequest.getDefaultInstance(), call.parameters()).toBuilder()
                        .setTable(file[0]);
        return (file.length == 2 ? request.setFormat(file[1]) : request).build();
    }

    private void writeReport(ReportRequest request, FileSink sink) throws IOException {
        ReportFormat format = ReportFormat.parse(request.getFormat());
        NetworkReport report = build(request);
        byte[] file = format.render(report, config());
        sink.open(format.fileName(report), format.contentType, report.getUnreachedList())
                .write(file);
    }

    private void writeExport(TableExportRequest request, FileSink sink) throws IOException {
        new Exporter(history.nodes(), request, context.clock().wallMillis(), sink).run();
    }

    private void writeStatusPage(FileSink sink) throws IOException {
        StatusPageSource source = statusPage();
        List<String> problems = source.problems();
        if (context.config().section(StatusPageConfig.SECTION).sites().isEmpty()) {
            throw CallFailure.invalid(problems.getFirst(), "");
        }
        byte[] page = source.html().getBytes(StandardCharsets.UTF_8);
        sink.open("index.html", ReportFormat.HTML.contentType, List.of()).write(page);
        sink.warn(problems);
    }

    /** A new source, with a cache of its own. */
    public StatusPageSource statusPage() {
        return new StatusPageSource(context, replication, targets, history.nodes());
    }

    private NetworkReport build(ReportRequest request) {
        return new ReportBuilder(
                        history.nodes(),
                        presentEnds(),
                        config(),
                        request,
                        context.clock().wallMillis())
                .build(report -> {
                    traces.addServices(report);
                    report.addAllServiceObjectives(budgets.apply(ServiceObjectivesRequest.newBuilder()
                            .setStart(report.getStart())
                            .setEnd(report.getEnd())
                            .build()));
                });
    }

    private List<SeriesEnd> presentEnds() {
        return Stream.concat(
                        membership.view().members().stream()
                                .map(member -> history.nodes()
                                        .describe(membership.directory().ref(member.id()))),
                        replication.control().view().targets().keySet().stream()
                                .map(name -> SeriesEnd.newBuilder()
                                        .setName(name)
                                        .setTarget(true)
                                        .build()))
                .toList();
    }

    private ReportsConfig config() {
        return context.config().section(ReportsConfig.SECTION);
    }

    @Override
    public void start() {
        context.scheduler().every(SCHEDULE_CHECK, "scheduled reports", () -> {
            if (!config().schedules().isEmpty() && mailing.compareAndSet(false, true)) {
                mailThread.execute(this::mailDueReports);
            }
        });
    }

    private void mailDueReports() {
        try {
            mailer.run(config(), context.clock().wallMillis());
        } finally {
            mailing.set(false);
        }
    }

    @Override
    public void close() {
        mailThread.close(Duration.ZERO);
    }

    /** Connects the mailer to the mesh. */
    private final class MailEnvironment implements ReportMailer.Environment {
        @Override
        public Optional<Duration> turn() {
            RaftView raft = replication.consensus().view();
            long rank = membership.view().members().stream()
                    .filter(member -> member.id().compareTo(context.self()) < 0)
                    .count();
            return raft.leader()
                    .filter(leader -> raft.quorum())
                    .map(leader -> leader.equals(context.self())
                            ? Duration.ZERO
                            : LEADER_HEAD_START.plus(TURN.multipliedBy(rank % 200)));
        }

        @Override
        public boolean wasSent(String key, long sinceMillis) {
            TimeRange since =
                    TimeRange.checkedMillis(sinceMillis, context.clock().wallMillis() + TimeRange.DAY_MILLIS);
            Optional<Event> sent = new MeshTimeline(history.nodes())
                    .events(since, ReportMailer.SENT, 1000).getEntriesList().stream()
                            .map(TimelineEntry::getEvent)
                            .filter(event -> event.getSubject().equals(key))
                            .findAny();
            sent.ifPresent(history.store()::archiveEvent); // so that the record outlives its sender
            return sent.isPresent();
        }

        @Override
        public void recordSent(String key, String text) {
            context.events().add(ReportMailer.SENT, key, text);
        }

        @Override
        public NetworkReport report(ReportRequest request) {
            return build(request);
        }
    }
}
