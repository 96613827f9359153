package io.gossamer.diagnosis.checks;

import com.google.protobuf.util.Timestamps;
import io.gossamer.inventory.Sessions;
import io.gossamer.proto.CallPairStats;
import io.gossamer.proto.Database;
import io.gossamer.proto.LogPattern;
import io.gossamer.proto.MeshSnapshot;
import io.gossamer.proto.MeshSnapshot.Call;
import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.proto.MeshSnapshot.Log;
import io.gossamer.proto.MeshSnapshot.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * What a snapshot shows.
 *
 * @param healthy the calls that are measured to be as usual
 */
public record Checks(List<Finding> findings, List<Call> healthy) {
    private static final List<String> LEVELS = List.of("warn", "error", "fatal");

    public static Checks of(MeshSnapshot snapshot) {
        List<Finding> findings = new ArrayList<>();
        List<Call> healthy = new ArrayList<>();
        boolean knowsRates =
                snapshot.getUsualEndMillis() - snapshot.getUsualStartMillis() >= CheckLimits.USUAL_RATE_MILLIS_MIN;
        for (Call call : snapshot.getCallsList()) {
            List<Finding> own = CallChecks.of(call, (snapshot.getEndMillis() - snapshot.getStartMillis()) / 1e3);
            own.stream()
                    .filter(finding -> knowsRates || !(finding instanceof Finding.Busier))
                    .forEach(findings::add);
            if (own.isEmpty() && CallChecks.isAsUsual(call)) {
                healthy.add(call);
            }
        }
        // An access log has neither the requests that still wait nor, as failures, those that were given up.
        healthy.removeIf(call ->
                !call.hasCaller() && findings.stream().anyMatch(finding -> suffers(call.getCallee(), finding)));
        snapshot.getCallsList().stream()
                .collect(Collectors.groupingBy(Call::getCallee, LinkedHashMap::new, Collectors.toList()))
                .forEach((broker, calls) -> backlog(broker, calls).ifPresent(findings::add));
        findings.addAll(logged(snapshot));
        snapshot.getStatesList()
                .forEach(
                        state -> findings.add(new Finding.Down(state, "", state.getKind() == State.Kind.HOST ? 1 : 0)));
        snapshot.getShortagesList().stream()
                .filter(shortage -> shortage.getSeverity() >= CheckLimits.SHORTAGE_SEVERITY)
                .forEach(shortage -> findings.add(new Finding.Shortage(
                        Finding.host(shortage.getNode()),
                        shortage.getSummary(),
                        Timestamps.toMillis(shortage.getOnset()),
                        shortage.getSeverity())));
        snapshot.getDisksList().stream()
                .filter(disk -> disk.getUsed() >= CheckLimits.DISK_SHARE)
                .forEach(disk -> findings.add(new Finding.FullDisk(disk, disk.getUsed())));
        snapshot.getDatabasesList().stream()
                .filter(Database::hasLock)
                .forEach(database -> findings.add(locked(database)));
        snapshot.getCpuList().stream()
                .filter(cpu -> CallChecks.hasRisen(cpu.getCores(), cpu.getUsualCores(), CheckLimits.CORES_RISE))
                .forEach(cpu -> findings.add(new Finding.Risen(
                        cpu.getProgram(),
                        Optional.empty(),
                        Finding.Gauge.CORES,
                        cpu.getCores(),
                        cpu.getUsualCores(),
                        "",
                        0)));
        snapshot.getChangesList()
                .forEach(change -> findings.add(new Finding.Changed(
                        Finding.host(change.getHost()), change, (double) Timestamps.toMillis(change.getAt()))));
        snapshot.getLinksList().forEach(link -> findings.add(new Finding.BadLink(link, 0)));
        return new Checks(findings, healthy);
    }

    private static Finding locked(Database database) {
        Database.Lock lock = database.getLock();
        return new Finding.Locked(
                Component.newBuilder()
                        .setName(database.getName())
                        .setNode(database.getNode())
                        .build(),
                lock.getWaiting(),
                lock.getHolder().getAddress(),
                lock.hasHolder() ? Sessions.holderActivity(database) : "",
                Timestamps.toMillis(lock.hasHolder() ? lock.getHolder().getSince() : lock.getSince()),
                1);
    }

    private static boolean suffers(Component server, Finding finding) {
        return (finding instanceof Finding.Failing || finding instanceof Finding.Slow)
                && finding.callee()
                        .filter(callee -> callee.getName().equals(server.getName()))
                        .isPresent();
    }

    /** Packets show no error inside TLS, or in a protocol that is not recognised. */
    public static boolean showsErrors(Call call) {
        return call.getNow().getAccuracy().isEmpty()
                || call.getNow().getProtocolsList().stream().anyMatch(protocol -> !protocol.equals("tls"));
    }

    private static Optional<Finding> backlog(Component broker, List<Call> calls) {
        long in = sum(calls, Call::getNow, CallPairStats::getMessagesIn);
        long out = sum(calls, Call::getNow, CallPairStats::getMessagesOut);
        long usualOut = sum(calls, Call::getUsual, CallPairStats::getMessagesOut);
        boolean usuallyDrained =
                usualOut > 0 && 2 * usualOut >= sum(calls, Call::getUsual, CallPairStats::getMessagesIn);
        return usuallyDrained
                        && calls.stream().allMatch(Call::hasNow)
                        && in >= CheckLimits.RATE_CALLS_MIN
                        && out <= CheckLimits.FALLEN_SHARE * in
                ? Optional.of(new Finding.Backlog(broker, in, out, (double) (in - out)))
                : Optional.empty();
    }

    private static long sum(List<Call> calls, Function<Call, CallPairStats> time, ToLongFunction<CallPairStats> count) {
        return calls.stream().map(time).mapToLong(count).sum();
    }

    /** The weightiest patterns of each program. */
    private static List<Finding.Logged> logged(MeshSnapshot snapshot) {
        Map<String, Integer> taken = new HashMap<>();
        List<Finding.Logged> found = new ArrayList<>();
        snapshot.getLogsList().stream()
                .flatMap(log -> logged(log, snapshot).stream())
                .sorted(Comparator.comparingDouble(Finding.Logged::weight).reversed())
                .forEachOrdered(logged -> {
                    if (taken.merge(logged.pattern().getService(), 1, Integer::sum)
                            <= CheckLimits.PATTERNS_PER_PROGRAM) {
                        found.add(logged);
                    }
                });
        return found;
    }

    /** Without a usual time every pattern would be new, so only warnings and errors count. */
    private static Optional<Finding.Logged> logged(Log log, MeshSnapshot snapshot) {
        LogPattern pattern = log.getPattern();
        int level = LEVELS.indexOf(pattern.getSeverity().toLowerCase(Locale.ROOT)) + 1;
        long usualMillis = snapshot.getUsualEndMillis() - snapshot.getUsualStartMillis();
        OptionalDouble usual = usualMillis <= 0
                ? OptionalDouble.empty()
                : OptionalDouble.of((double) log.getUsualRecords()
                        * (snapshot.getEndMillis() - snapshot.getStartMillis())
                        / usualMillis);
        boolean differs = usual.isEmpty()
                ? level > 0
                : log.getUsualRecords() == 0
                        || pattern.getRecords() >= CheckLimits.LOG_FACTOR * Math.max(1, usual.getAsDouble());
        double weight = level + 1 - 1.0 / (1 + pattern.getRecords());
        Component author = Component.newBuilder().setName(pattern.getService()).build();
        return Optional.of(new Finding.Logged(
                        author, pattern, usual, Finding.Topic.UNKNOWN, Optional.empty(), true, weight))
                .filter(any -> differs);
    }
}
