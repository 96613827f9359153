package io.gossamer.daemon.status;

import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.LocalReads;
import io.gossamer.inventory.Phrases;
import io.gossamer.inventory.RiskKind;
import io.gossamer.mirror.HostQuery;
import io.gossamer.model.Renewal;
import io.gossamer.proto.HostRisksReply;
import io.gossamer.proto.JobWatchGrpc;
import io.gossamer.proto.JobsReply;
import io.gossamer.proto.JobsRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.NotificationsGrpc;
import io.gossamer.proto.ReceiverStatus;
import io.gossamer.proto.ReceiversReply;
import io.gossamer.proto.ReceiversRequest;
import io.gossamer.proto.Risk;
import io.gossamer.proto.ServerCoverageReply;
import io.gossamer.proto.ServerCoverageRequest;
import io.gossamer.proto.TargetStatus;
import io.gossamer.proto.TargetVantage;
import io.gossamer.proto.TargetsReply;
import io.gossamer.proto.TargetsRequest;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.proto.UpcomingReply;
import io.gossamer.text.Names;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Lists what will need attention in the whole mesh, from the queries that any reader may send. */
@NullMarked
final class UpcomingService {
    private static final int RISKS_MAX = 200;

    /** Certificates that renew themselves do so 30 days before their end, and short-lived ones later still. */
    private static final long CERTIFICATE_MILLIS = Duration.ofDays(28).toMillis();

    private static final int WAIT_SECONDS = 8;

    private static final List<String> KINDS =
            Stream.of(RiskKind.values()).map(RiskKind::label).toList();

    private static final Comparator<Risk> SOONEST_FIRST = Comparator.comparingLong((Risk risk) -> risk.getPresent()
                    ? Long.MIN_VALUE
                    : risk.hasDue() ? risk.getDue().getSeconds() : Long.MAX_VALUE)
            .thenComparingInt(risk -> Math.floorMod(KINDS.indexOf(risk.getKind()), KINDS.size()))
            .thenComparing(Risk::getSummary);

    private UpcomingService() {}

    static CompletableFuture<UpcomingReply> list(
            CompletableFuture<HostQuery.Replies<HostRisksReply>> hosts, LocalReads reads, long nowMillis) {
        CompletableFuture<UpcomingReply> all = hosts.thenApply(replies -> UpcomingReply.newBuilder()
                .addAllRisks(replies.replies().stream()
                        .flatMap(host -> host.getRisksList().stream())
                        .toList())
                .addAllUnreached(replies.unreached())
                .build());
        for (CompletableFuture<UpcomingReply> part : List.of(
                part(
                        "Certificates",
                        reads,
                        MeshGrpc.getTargetsMethod(),
                        TargetsRequest.getDefaultInstance(),
                        reply -> ofTargets(reply, nowMillis)),
                part(
                        "Jobs",
                        reads,
                        JobWatchGrpc.getJobsMethod(),
                        JobsRequest.getDefaultInstance(),
                        UpcomingService::ofJobs),
                part(
                        "Servers",
                        reads,
                        TraceQueryGrpc.getServerCoverageMethod(),
                        ServerCoverageRequest.getDefaultInstance(),
                        UpcomingService::ofServers),
                part(
                        "Receivers",
                        reads,
                        NotificationsGrpc.getReceiversMethod(),
                        ReceiversRequest.getDefaultInstance(),
                        UpcomingService::ofReceivers))) {
            all = all.thenCombine(part, (a, b) -> a.toBuilder().mergeFrom(b).build());
        }
        return all.thenApply(UpcomingService::ordered);
    }

    /** A part that fails is named, and leaves the others standing. */
    private static <Q extends Message, A extends Message> CompletableFuture<UpcomingReply> part(
            String name, LocalReads reads, MethodDescriptor<Q, A> method, Q request, Function<A, List<Risk>> risks) {
        return reads.ask(method, request)
                .orTimeout(WAIT_SECONDS, TimeUnit.SECONDS)
                .handle((reply, failure) -> {
                    UpcomingReply.Builder part = UpcomingReply.newBuilder();
                    if (failure == null) {
                        return part.addAllRisks(risks.apply(reply)).build();
                    }
                    String reason = (failure.getCause() == null ? failure : failure.getCause()).getMessage();
                    return part.addWarnings(
                                    name + " were not checked: " + (reason == null ? "no answer in time" : reason))
                            .build();
                });
    }

    /** A timer's failed run is listed once, as its unit. */
    private static UpcomingReply ordered(UpcomingReply reply) {
        Set<String> units = reply.getRisksList().stream()
                .filter(risk -> risk.getKind().equals(RiskKind.UNIT.label()))
                .map(risk -> risk.getNode() + "/" + risk.getSubject().replaceFirst("\\.service$", ".timer"))
                .collect(Collectors.toSet());
        List<Risk> risks = reply.getRisksList().stream()
                .filter(risk -> !(risk.getKind().equals(RiskKind.JOB.label())
                        && units.contains(risk.getNode() + "/" + risk.getSubject())))
                .sorted(SOONEST_FIRST)
                .toList();
        return reply.toBuilder()
                .clearRisks()
                .addAllRisks(risks.subList(0, Math.min(RISKS_MAX, risks.size())))
                .setOmitted(Math.max(0, risks.size() - RISKS_MAX))
                .build();
    }

    private static boolean isDueForRenewal(TargetVantage vantage, long nowMillis) {
        long endMillis = Timestamps.toMillis(vantage.getCertificateEnds());
        return endMillis - nowMillis
                <= Renewal.leadMillis(
                        CERTIFICATE_MILLIS, Timestamps.toMillis(vantage.getCertificateStarts()), endMillis);
    }

    private static List<Risk> ofTargets(TargetsReply reply, long nowMillis) {
        List<Risk> risks = new ArrayList<>();
        for (TargetStatus target : reply.getTargetsList()) {
            target.getVantagesList().stream()
                    .filter(TargetVantage::hasCertificateEnds)
                    .filter(vantage -> isDueForRenewal(vantage, nowMillis))
                    .map(TargetVantage::getCertificateEnds)
                    .min(Timestamps.comparator())
                    .ifPresent(end -> {
                        boolean over = Timestamps.toMillis(end) <= nowMillis;
                        risks.add(RiskKind.CERTIFICATE
                                .of("", target.getName(), "Renew it, or check what should have renewed it.")
                                .setSummary(
                                        "The certificate of " + target.getName() + (over ? " expired " : " expires ")
                                                + Phrases.at(Timestamps.toMillis(end), nowMillis))
                                .setDue(end)
                                .setPresent(over)
                                .build());
                    });
        }
        if (reply.getTargetsCount() == 0) {
            risks.add(unwatched(
                    "targets",
                    "No site or certificate is checked",
                    "Add one with `gossamer targets add https://HOST`."));
        }
        return risks;
    }

    private static List<Risk> ofJobs(JobsReply reply) {
        return reply.getJobsList().stream()
                .filter(job -> !job.getProblem().isEmpty())
                .map(job -> RiskKind.JOB
                        .of(job.getNode(), job.getName(), job.getStep())
                        .setSummary(job.getProblem())
                        .setPresent(true)
                        .build())
                .toList();
    }

    private static List<Risk> ofServers(ServerCoverageReply reply) {
        List<String> names = reply.getServersList().stream()
                .filter(server -> server.getMeasuredBy().isEmpty())
                .map(server -> server.getName() + " on " + server.getNode())
                .toList();
        return names.isEmpty()
                ? List.of()
                : List.of(unwatched(
                        "servers",
                        "The requests of " + Phrases.count(reply.getTotal() - reply.getMeasured(), "server")
                                + " are not measured: " + Names.firstFew(names),
                        "`gossamer status` says what would measure them."));
    }

    private static List<Risk> ofReceivers(ReceiversReply reply) {
        return reply.getReceiversList().stream().anyMatch(ReceiverStatus::getTakesAlerts)
                ? List.of()
                : List.of(unwatched(
                        "receivers",
                        "Alerts reach nobody, because there is no receiver",
                        "Add one in the web UI's settings, or with `gossamer config apply`."));
    }

    private static Risk unwatched(String subject, String summary, String step) {
        return RiskKind.UNWATCHED.of("", subject, step).setSummary(summary).build();
    }
}
