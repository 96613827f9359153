package io.gossamer.host.jobs;

import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.http.JsonApi;
import io.gossamer.core.http.Operation;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.host.programs.TimerState;
import io.gossamer.inventory.HostRule;
import io.gossamer.mirror.HostQuery;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.Job;
import io.gossamer.proto.JobRecord;
import io.gossamer.proto.JobRecords;
import io.gossamer.proto.JobReport;
import io.gossamer.proto.JobWatchGrpc;
import io.gossamer.proto.JobsReply;
import io.gossamer.text.Escape;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes the reports of scheduled jobs on any node, and alerts on those that fail or do not run. */
public final class JobsModule implements NodeModule {
    private static final List<String> PARAMETERS = List.of("every", "cron", "timezone", "grace", "hosts");

    private final NodeContext context;
    private final DetectorRegistry rules;
    private final Consumer<Caller> admit;
    private final JobReplica replica;
    private volatile @Nullable TimerJobs timers;

    /** @param admit throws for a caller that may not send telemetry */
    public JobsModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            DetectorRegistry rules,
            Consumer<Caller> admit) {
        this.context = context;
        this.rules = rules;
        this.admit = admit;
        replica = new JobReplica(context, membership, replication);
    }

    @Override
    public void register(Registry registry) {
        RpcRegistry rpcs = registry.rpcs();
        replica.register(rpcs);
        rpcs.async(JobWatchGrpc.getJobsMethod(), Permission.READ, (request, caller) -> list());
        rpcs.async(JobWatchGrpc.getReportJobMethod(), Permission.INGEST, this::report);
        rpcs.async(
                JobWatchGrpc.getRemoveJobMethod(), Permission.OPERATE, (request, caller) -> remove(request.getName()));
        registry.http()
                .add(HttpMethod.POST, JsonApi.PREFIX + "/jobs/{name}/{event}", Permission.INGEST, this::report)
                .serves(Operation.other(
                                "Reports a run of a job. The event is start, success, failure or an exit code.",
                                Operation.Reply.EMPTY)
                        .withParametersOf(JobWatchGrpc.getReportJobMethod())
                        .without("exit_code"))
                .anyHost();
        registry.addProblems(() -> Optional.ofNullable(timers).flatMap(jobs -> jobs.problem()).stream()
                .toList());
        prepareReload(context.config()).run();
    }

    @Override
    public Runnable prepareReload(GossamerConfig config) {
        return rules.prepare(
                "jobs",
                Stream.of(HostRule.JOB_MISSED, HostRule.JOB_FAILED, HostRule.JOB_UNUSUAL)
                        .filter(rule -> rule.isEnabled(config))
                        .map(rule -> new JobDetector(rule, rule.definition(config), JobDurations.of(config), replica))
                        .toList());
    }

    @Override
    public void start() {
        replica.start();
    }

    /** Makes jobs of all of this host's timers. For one thread. */
    public void updateTimers(List<TimerState> all) {
        TimerJobs jobs = timers;
        if (jobs == null) {
            jobs = new TimerJobs(context.config().node().name(), context.clock(), replica);
            timers = jobs;
            context.scheduler().every(Duration.ofSeconds(3), "timer reports", jobs::flush);
        }
        jobs.update(all);
    }

    /** The event may be an exit code, so that a shell can append {@code $?}. */
    private CompletableFuture<HttpReply> report(HttpCall call) {
        if (!PARAMETERS.containsAll(call.parameters().keySet()) || !call.body().isEmpty()) {
            throw CallFailure.invalid(
                    "a job's report has no body, and only these parameters: " + String.join(", ", PARAMETERS),
                    "put them into the URL");
        }
        JobReport.Builder report = JobReport.newBuilder()
                .setName(call.variable("name"))
                .setEvery(call.parameter("every").orElse(""))
                .setCron(call.parameter("cron").orElse(""))
                .setTimezone(call.parameter("timezone").orElse(""))
                .setHosts(call.parameter("hosts").orElse(""))
                .setGrace(call.parameter("grace").orElse(""));
        String event = call.variable("event");
        if (event.matches("\\d{1,3}")) {
            report.setExitCode(Integer.parseInt(event));
        } else {
            report.setEvent(event);
        }
        // An empty reply keeps cron from mailing curl's output.
        return report(report.build(), call.caller()).thenApply(done -> HttpReply.text(""));
    }

    private CompletableFuture<ChangeReply> report(JobReport report, Caller caller) {
        admit.accept(caller);
        String node = caller.isLocal() && !caller.isForwarded()
                ? context.config().node().name()
                : "";
        long now = context.clock().wallMillis();
        JobRecord run = JobState.recordOf(
                report.toBuilder()
                        .clearEvery()
                        .clearCron()
                        .clearGrace()
                        .clearTimezone()
                        .setHosts(report.getHosts().equals(JobState.ANY_HOST) ? JobState.ANY_HOST : "")
                        .build(),
                node,
                now);
        try {
            return store(JobState.recordOf(report, node, now));
        } catch (IllegalArgumentException wrongSchedule) {
            // A mistake in the schedule must not hide a failed run.
            return store(run).thenApply(stored -> {
                throw CallFailure.invalid(
                        String.valueOf(wrongSchedule.getMessage()), "the run was recorded without this schedule");
            });
        }
    }

    private CompletableFuture<ChangeReply> store(JobRecord record) {
        return replica.exchange(JobRecords.newBuilder().addRecords(record).build())
                .thenApply(all -> ChangeReply.newBuilder().setText("Recorded.").build());
    }

    private CompletableFuture<HostQuery.Replies<JobRecords>> readAll() {
        return replica.exchange(JobRecords.newBuilder().setWantAll(true).build());
    }

    private List<JobState> jobsIn(HostQuery.Replies<JobRecords> all) {
        JobTable merged = new JobTable();
        all.replies()
                .forEach(reply ->
                        merged.merge(reply.getRecordsList(), context.clock().wallMillis()));
        return merged.jobs();
    }

    private CompletableFuture<JobsReply> list() {
        JobDurations limits = JobDurations.of(context.config());
        return readAll()
                .thenApply(all -> JobsReply.newBuilder()
                        .addAllJobs(jobsIn(all).stream()
                                .map(job -> job.toJob(limits, context.clock().wallMillis()))
                                .sorted(Comparator.comparing(Job::getName))
                                .toList())
                        .addAllUnreached(all.unreached())
                        .build());
    }

    /** @param name that of a job on all hosts, or NAME/NODE */
    private CompletableFuture<ChangeReply> remove(String name) {
        JobState.requireName(name.split("/", 2)[0]);
        return readAll()
                .thenCompose(all -> {
                    List<JobRecord> removals = jobsIn(all).stream()
                            .filter(job -> job.name().equals(name)
                                    || JobState.key(job.name(), job.node()).equals(name))
                            .map(job -> job.removal(context.clock().wallMillis()))
                            .toList();
                    if (removals.isEmpty()) {
                        throw new CallFailure(
                                CallFailure.Kind.NOT_FOUND,
                                "no job is named '" + Escape.truncate(Escape.line(name), 200) + "'",
                                "`gossamer jobs` lists them");
                    }
                    return replica.exchange(
                            JobRecords.newBuilder().addAllRecords(removals).build());
                })
                .thenApply(all -> ChangeReply.newBuilder()
                        .setText("Removed job " + name + ".")
                        .build());
    }
}
