package io.gossamer.history.hosts;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.time.TimeRange;
import io.gossamer.mirror.CopyReads;
import io.gossamer.mirror.HostQuery;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.HostUsage;
import io.gossamer.proto.HostsGrpc;
import io.gossamer.proto.ProgramTotals;
import io.gossamer.proto.ProgramUsageReply;
import io.gossamer.proto.ProgramUsageRequest;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Says what programs have used in a range. Each host sums up its own samples, or the holder of its copy does. */
@NullMarked
final class ProgramUsageService {
    private static final Duration DEFAULT_RANGE = Duration.ofDays(1);
    private static final int STEPS_MAX = 300;
    private static final long STEP_MILLIS_MIN = 60_000;

    /** Of each host, in a reply about all. */
    private static final int LARGEST = 8;

    /** A month of samples takes seconds to read. */
    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    private final Clock clock;
    private final MembershipModule membership;
    private final HostQuery<ProgramUsageRequest, HostUsage> query;

    ProgramUsageService(
            Clock clock, String node, MembershipModule membership, HostService hosts, HostLog log, CopyReads copies) {
        this.clock = clock;
        this.membership = membership;
        query = new HostQuery<>(
                membership,
                HostsGrpc.getLocalProgramUsageMethod(),
                request -> hosts.read(() -> usage(node, request, log.read(range(request), step(request), true))
                        .build()));
        query.fallBackOn(copies.declare(
                "program usage",
                ProgramUsageRequest.parser(),
                HostUsage.parser(),
                (copy, request) -> usage(
                                copy.origin().getName(),
                                request,
                                HostSampleFeed.samples(copy, range(request), step(request), true))
                        .setCopyOn(node)
                        .build()));
    }

    void register(RpcRegistry rpcs) {
        query.register(rpcs);
        rpcs.async(HostsGrpc.getProgramUsageMethod(), Permission.READ, (request, caller) -> ask(request));
    }

    private TimeRange range(ProgramUsageRequest request) {
        return TimeRange.parse(request.getSince(), request.getUntil(), DEFAULT_RANGE, clock.wallMillis());
    }

    private long step(ProgramUsageRequest request) {
        return Math.max(STEP_MILLIS_MIN, HostService.step(range(request), STEPS_MAX));
    }

    private CompletableFuture<ProgramUsageReply> ask(ProgramUsageRequest request) {
        TimeRange range = range(request);
        ProgramUsageRequest resolved = request.toBuilder()
                .setSince(range.since())
                .setUntil(range.until())
                .build();
        return (request.getNode().isEmpty()
                        ? query.askAll(resolved, TIMEOUT)
                        : query.ask(List.of(membership.directory().resolve(request.getNode())), resolved, TIMEOUT))
                .thenApply(all -> ProgramUsageReply.newBuilder()
                        .setStepSeconds((int) (step(resolved) / 1000))
                        .addAllHosts(all.replies().stream()
                                .sorted(Comparator.comparing(HostUsage::getNode))
                                .toList())
                        .addAllUnreached(all.unreached())
                        .build());
    }

    private static HostUsage.Builder usage(String node, ProgramUsageRequest request, List<HostSample> samples) {
        List<ProgramTotals> totals = ProgramSamples.totals(node, samples);
        HostUsage.Builder usage = HostUsage.newBuilder().setNode(node);
        if (request.getNode().isEmpty()) {
            List<ProgramTotals> largest = ProgramSamples.largest(totals, LARGEST);
            return usage.addAllPrograms(largest).setOmitted(totals.size() - largest.size());
        }
        for (HostSample sample : request.getSteps() ? samples : List.<HostSample>of()) {
            if (sample.getProgramsCount() > 0) {
                usage.addStepsBuilder()
                        .setStart(sample.getStart())
                        .setSeconds(ProgramSamples.seconds(sample.getProgramsList()))
                        .addAllPrograms(ProgramSamples.bounded(sample.getProgramsList(), ProgramSamples.STORED_MAX));
            }
        }
        return usage.addAllPrograms(totals);
    }
}
