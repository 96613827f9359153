package io.gossamer.diagnosis.snapshot;

import io.gossamer.core.time.TimeRange;
import io.gossamer.history.hosts.ProgramSamples;
import io.gossamer.proto.HostsGrpc;
import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.proto.MeshSnapshot.Cpu;
import io.gossamer.proto.ProgramTotals;
import io.gossamer.proto.ProgramUsageReply;
import io.gossamer.proto.ProgramUsageRequest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads the processor time of the busiest programs, and their usual one. */
final class CpuFigures {
    private static final double CORES_MIN = 0.1;
    private static final int PROGRAMS_MAX = 16;

    private final Readings readings;
    private final Periods periods;
    private final Supplier<Optional<ProgramUsageReply>> now;

    CpuFigures(Readings readings, Periods periods) {
        this.readings = readings;
        this.periods = periods;
        now = ask("", periods.range());
    }

    private Supplier<Optional<ProgramUsageReply>> ask(String node, TimeRange range) {
        return readings.ask(
                "programs' usage",
                HostsGrpc.getProgramUsageMethod(),
                ProgramUsageRequest.newBuilder()
                        .setNode(node)
                        .setSince(range.since())
                        .setUntil(range.until())
                        .build());
    }

    /** Only a reply about one host has all of its programs. A host without samples of the usual time is left out. */
    List<Cpu> await() {
        List<ProgramTotals> busy = programs(now).stream()
                .filter(each -> each.getCpuCores() >= CORES_MIN
                        && !each.getSum().getName().equals(ProgramSamples.OTHER))
                .sorted(Comparator.comparingDouble(ProgramTotals::getCpuCores).reversed())
                .limit(PROGRAMS_MAX)
                .toList();
        Map<String, Supplier<Optional<ProgramUsageReply>>> usual = new HashMap<>();
        busy.forEach(each -> usual.computeIfAbsent(each.getNode(), node -> ask(node, periods.usual())));
        return busy.stream()
                .flatMap(each -> compare(each, programs(usual.getOrDefault(each.getNode(), Optional::empty))).stream())
                .toList();
    }

    private static List<ProgramTotals> programs(Supplier<Optional<ProgramUsageReply>> reply) {
        return reply.get().stream()
                .flatMap(each -> each.getHostsList().stream())
                .flatMap(host -> host.getProgramsList().stream())
                .toList();
    }

    private static Optional<Cpu> compare(ProgramTotals now, List<ProgramTotals> usual) {
        String name = now.getSum().getName();
        return Optional.of(Cpu.newBuilder()
                        .setProgram(Component.newBuilder().setName(name).setNode(now.getNode()))
                        .setCores(now.getCpuCores())
                        .setUsualCores(usual.stream()
                                .filter(each -> each.getSum().getName().equals(name))
                                .mapToDouble(ProgramTotals::getCpuCores)
                                .sum())
                        .build())
                .filter(any -> !usual.isEmpty());
    }
}
