package io.gossamer.diagnosis.snapshot;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.LocalReads;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.BriefingRequest;
import io.gossamer.proto.ChangeListGrpc;
import io.gossamer.proto.HostFindingsReply;
import io.gossamer.proto.HostFindingsRequest;
import io.gossamer.proto.HostsGrpc;
import io.gossamer.proto.Incident;
import io.gossamer.proto.ListChangesReply;
import io.gossamer.proto.ListChangesRequest;
import io.gossamer.proto.MeshSnapshot;
import io.gossamer.proto.MeshSnapshot.Call;
import io.gossamer.proto.MeshSnapshot.Disk;
import io.gossamer.proto.MeshSnapshot.Gap;
import io.gossamer.proto.PromQlGrpc;
import io.gossamer.proto.PromQlReply;
import io.gossamer.proto.PromQlRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Takes snapshots. */
public final class Snapshots {
    /** A change takes a while to hurt. */
    private static final long CHANGES_BEFORE_MILLIS = Duration.ofMinutes(5).toMillis();

    private static final double DISK_SHARE_MIN = 0.9;

    private Snapshots() {}

    /** Blocks until every source has answered or failed. */
    public static MeshSnapshot take(
            BriefingRequest request, List<Incident> incidents, LocalReads reads, long nowMillis) {
        Periods periods = Periods.of(request, incidents, nowMillis);
        TimeRange range = periods.range();
        Readings readings = new Readings(reads);
        CallFigures calls = new CallFigures(readings, periods);
        LogFigures logs = new LogFigures(readings, periods);
        CpuFigures cpu = new CpuFigures(readings, periods);
        Optional<PresentStates> states =
                periods.present() ? Optional.of(new PresentStates(readings)) : Optional.empty();
        Supplier<Optional<ListChangesReply>> changes = changes(readings, range);
        Supplier<Optional<HostFindingsReply>> shortages = shortages(readings, periods);
        List<Supplier<List<Disk>>> disks = List.of(disks(readings, range, false), disks(readings, range, true));

        MeshSnapshot.Builder snapshot = MeshSnapshot.newBuilder()
                .setStartMillis(range.startMillis())
                .setEndMillis(range.endMillis())
                .addAllCalls(calls.await())
                .addAllLogs(logs.await())
                .addAllCpu(cpu.await());
        measuredFrom(periods.usual(), snapshot.getCallsList(), logs.firstUsualMillis())
                .ifPresent(from -> snapshot.setUsualStartMillis(from)
                        .setUsualEndMillis(periods.usual().endMillis()));
        states.ifPresentOrElse(present -> present.addTo(snapshot), () -> readings.lack(Gap.Kind.PAST_STATES, ""));
        changes.get().ifPresent(reply -> snapshot.addAllChanges(reply.getChangesList()));
        shortages.get().ifPresent(reply -> snapshot.addAllShortages(reply.getFindingsList()));
        disks.forEach(each -> snapshot.addAllDisks(each.get()));
        return snapshot.addAllGaps(readings.gaps).build();
    }

    /** A young mesh has measured only the end of the usual time. The rate of calls is that of the time that was measured. */
    private static OptionalLong measuredFrom(TimeRange usual, List<Call> calls, OptionalLong firstLogMillis) {
        LongStream ofCalls = calls.stream()
                .map(Call::getUsual)
                .filter(figures -> figures.getPerSecond() > 0)
                .mapToLong(
                        figures -> usual.endMillis() - Math.round(1e3 * figures.getCalls() / figures.getPerSecond()));
        return LongStream.concat(ofCalls, firstLogMillis.stream())
                .map(from -> Math.max(from, usual.startMillis()))
                .min();
    }

    private static Supplier<Optional<ListChangesReply>> changes(Readings readings, TimeRange range) {
        TimeRange recent =
                TimeRange.ofMillis(Math.max(0, range.startMillis() - CHANGES_BEFORE_MILLIS), range.endMillis());
        return readings.ask(
                "changes",
                ChangeListGrpc.getChangesMethod(),
                ListChangesRequest.newBuilder()
                        .setSince(recent.since())
                        .setUntil(recent.until())
                        .build());
    }

    private static Supplier<Optional<HostFindingsReply>> shortages(Readings readings, Periods periods) {
        return readings.ask(
                "host samples",
                HostsGrpc.getHostFindingsMethod(),
                HostFindingsRequest.newBuilder()
                        .setSince(periods.range().since())
                        .setUntil(periods.range().until())
                        .setBaselineSince(periods.usual().since())
                        .setBaselineUntil(periods.usual().until())
                        .setLasting(true)
                        .build());
    }

    private static Supplier<List<Disk>> disks(Readings readings, TimeRange range, boolean inodes) {
        Supplier<Optional<PromQlReply>> reply = readings.ask(
                "disks",
                PromQlGrpc.getRunPromQlMethod(),
                PromQlRequest.newBuilder()
                        .setQuery("max_over_time(gossamer_host_filesystem_%sused_ratio[%ds]) >= %s"
                                .formatted(inodes ? "inodes_" : "", range.lengthMillis() / 1_000 + 1, DISK_SHARE_MIN))
                        .setEnd(Timestamps.fromMillis(range.endMillis()))
                        .build());
        return () -> reply.get().stream()
                .flatMap(each -> each.getSeriesList().stream())
                .map(series -> Disk.newBuilder()
                        .setNode(series.getLabelsOrDefault("node", ""))
                        .setPath(series.getLabelsOrDefault("mountpoint", ""))
                        .setInodes(inodes)
                        .setUsed(series.getPoints(0).getValue())
                        .build())
                .toList();
    }
}
