package io.gossamer.services;

import com.google.protobuf.CodedOutputStream;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Lapses;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CallBaselines;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.ServiceBaseline;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.proto.ServiceHealthReport.Requests;
import io.gossamer.proto.SocketSample;
import io.gossamer.services.calls.CallJudge;
import io.gossamer.services.calls.JudgedCalls;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.services.requests.SpanOutcome;
import io.gossamer.storage.trace.FairCache;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import io.gossamer.topology.ServiceId;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts every request that this node has a span or an access log line of, and reports the counts of the last window. Thread-safe. */
public final class RequestCounter {
    /** Leaves room for the rest of a report. */
    private static final int REPORT_BYTES_MAX = 240 << 10;

    private static final int CALLS_BYTES_MIN = 8 << 10;

    /** A silent service is reported for this long. */
    private static final long SILENT_MILLIS_MAX = Duration.ofHours(1).toMillis();

    /** Longer than a week, so that a weekly service keeps its baseline. */
    private static final long UNUSED_MILLIS_MAX = Duration.ofDays(8).toMillis();

    private static final long SAVE_MILLIS = Duration.ofMinutes(10).toMillis();

    /** Old spans that arrive for less than this are an import or a backlog. */
    private static final long LATE_STREAK_MILLIS = Duration.ofMinutes(1).toMillis();

    private static final int NAME_LENGTH_MAX = 256;

    /**
     * The outcome of one step.
     *
     * @param counts builds the report, which most steps do not send
     * @param urgent whether the leader should hear of it before the next interval
     * @param adopted services whose lasting trouble has just become their usual level
     * @param baselines those that should be saved now; one without a time is to be deleted
     */
    public record Report(
            Supplier<ServiceHealthReport.Builder> counts,
            boolean urgent,
            List<ServiceId> adopted,
            List<ServiceBaseline> baselines) {
        public List<Requests> requests() {
            return counts.get().getRequestsList();
        }
    }

    private record Operation(ServiceId service, String name) {}

    private final Supplier<ServiceAlertConfig> config;
    private final Clock clock;
    private final Processes processes;
    private final SampledPrograms programs = new SampledPrograms();
    private final CallJudge judge;
    private volatile Set<String> awaitingRecovery = Set.of();
    private final CallCounter calls;
    private final long stepMillis;
    private final long intervalMillis;
    private final Map<ServiceId, ServiceCounter> services = new HashMap<>();
    private final FairCache<Operation, OperationBaseline> operations = new FairCache<>(SymptomLimits.OPERATIONS_MAX);
    private final Set<ServiceId> unsaved = new HashSet<>();
    private final AtomicLong uncounted = new AtomicLong();
    private final AtomicLong unreported = new AtomicLong();
    private final AtomicLong tooLate = new AtomicLong();
    private OptionalLong lateSinceMillis = OptionalLong.empty();
    private long lateMillis;
    private long steppedMillis;
    private long intervalEndMillis;
    private long savedMillis;
    private boolean newService;

    public RequestCounter(Supplier<ServiceAlertConfig> config, Clock clock, Processes processes) {
        this.config = config;
        this.clock = clock;
        this.processes = processes;
        stepMillis = config.get().step().toMillis();
        intervalMillis = config.get().interval().toMillis();
        judge = new CallJudge(
                (callee, p95) -> latencyMillis(callee).orElse(SymptomLimits.slowMillis(p95)),
                (callee, p95) ->
                        latencyMillis(callee).orElse(SymptomLimits.stalledMillis(SymptomLimits.slowMillis(p95))));
        calls = new CallCounter(stepMillis);
        steppedMillis = nowMillis();
        savedMillis = steppedMillis;
        intervalEndMillis = steppedMillis + intervalMillis;
    }

    private OptionalDouble latencyMillis(String service) {
        Duration set = config.get().thresholds(service).latency();
        return set.isZero() ? OptionalDouble.empty() : OptionalDouble.of(set.toNanos() / 1e6);
    }

    /** How often the calls of a pair were not judged because the node has too many. */
    long unjudged() {
        return judge.uncounted();
    }

    /** Requests that were not counted because the node has too many services. */
    long uncounted() {
        return uncounted.get();
    }

    /** Requests that were not counted because their spans keep arriving too late. */
    long tooLate() {
        return tooLate.get();
    }

    /** How often a service was left out of a report for lack of room. Those in trouble go first. */
    long unreported() {
        return unreported.get();
    }

    public synchronized void add(List<SpanRecord> spans) {
        long nowMillis = nowMillis();
        long unixMillis = clock.wallMillis();
        ServiceAlertConfig settings = config.get();
        IdentityHashMap<Origin, Optional<ServiceCounter>> byOrigin = new IdentityHashMap<>();
        Set<Origin> serving = Collections.newSetFromMap(new IdentityHashMap<>());
        for (SpanRecord span : spans) {
            SpanKind kind = span.kind();
            boolean served = kind == SpanKind.SPAN_KIND_SERVER || kind == SpanKind.SPAN_KIND_CONSUMER;
            long ageMillis = Math.max(0, unixMillis - (span.startNanos() + span.durationNanos()) / 1_000_000);
            if ((!served && span.parentId() != 0 && kind != SpanKind.SPAN_KIND_PRODUCER)
                    || span.service().isEmpty()) {
                continue;
            }
            if (ageMillis > SymptomLimits.AGE_MILLIS_MAX) {
                noteTooLate(nowMillis);
                continue;
            }
            ServiceCounter service = byOrigin.computeIfAbsent(span.origin(), origin -> service(ServiceIds.of(origin)))
                    .orElse(null);
            if (service == null) {
                uncounted.incrementAndGet();
                continue;
            }
            service.seenUnixMillis = unixMillis;
            if (kind == SpanKind.SPAN_KIND_PRODUCER && !span.error()) {
                service.addProduced(span, nowMillis);
            } else if (served) {
                service.addServed(span, nowMillis);
                if (serving.add(span.origin())) {
                    service.traffic.addSender(span.origin(), span, nowMillis);
                }
            }
            if (served || (span.parentId() == 0 && service.countsOwnWork(span, nowMillis))) {
                long countedAge = Math.min(ageMillis, SymptomLimits.LATE_STEPS_MAX * stepMillis);
                service.add(
                        ServiceCounter.Request.of(
                                span,
                                operation(service.id, SpanOutcome.name(span)),
                                nowMillis - countedAge,
                                ageMillis - countedAge),
                        settings.thresholds(service.id.name()),
                        nowMillis);
            }
        }
    }

    /** A server logs a request when it ends, so it is counted at the present time. */
    public synchronized void addLogged(List<LoggedRequest> requests) {
        long nowMillis = nowMillis();
        long unixMillis = clock.wallMillis();
        ServiceAlertConfig settings = config.get();
        for (LoggedRequest request : requests) {
            service(request.traced().map(ServiceIds::of).orElseGet(() -> ServiceId.of(request.service())))
                    .ifPresentOrElse(
                            service -> {
                                service.seenUnixMillis = unixMillis;
                                if (request.traced().isEmpty()) {
                                    service.traffic.addWriter(request, programs);
                                }
                                service.addLogged(
                                        request,
                                        operation(service.id, request.route()),
                                        settings.thresholds(request.service()),
                                        nowMillis);
                            },
                            uncounted::incrementAndGet);
        }
    }

    /** A worker is not taken to have stalled while its log cannot be read. The test must not block. */
    synchronized void useUnreadLogs(Predicate<String> ofProgram) {
        programs.unread = ofProgram;
    }

    public synchronized void addSockets(SocketSample sample) {
        programs.add(sample);
        judge.addSockets(sample);
    }

    /** Takes note of the alerts that only a recovery may end. The trouble of their services and calls does not become usual. */
    public void useAlerts(ControlView view) {
        Set<String> keys =
                Lapses.awaitingRecovery(view).map(AlertRecord::getKey).collect(Collectors.toSet());
        awaitingRecovery = keys;
        judge.awaitRecovery(
                name -> !keys.isEmpty() && keys.contains(ServiceId.of(name).key()));
        Set<String> slow = view.open().values().stream()
                .filter(alert -> alert.getRule().equals(ServiceRule.LATENCY.ruleName))
                .map(AlertRecord::getKey)
                .collect(Collectors.toSet());
        judge.useSlow(
                name -> !slow.isEmpty() && slow.contains(ServiceId.of(name).key()));
    }

    /** See {@link CallJudge#useCrashes}. */
    public void useCrashes(Supplier<Map<String, Long>> source) {
        judge.useCrashes(source);
    }

    /** Returns what it has made of them, for the search for causes. */
    public synchronized List<JudgedCalls> addCalls(CallWindow window) {
        List<JudgedCalls> judged = judge.judge(window);
        calls.add(judged, nowMillis());
        return judged;
    }

    /** Call it before the first window is added. */
    synchronized void restoreCalls(CallBaselines stored, CallWindow first) {
        if (judge.restore(stored, first)) {
            calls.resume(stored.getTroublesList());
        }
    }

    synchronized CallBaselines callBaselines() {
        return judge.stored(clock.wallMillis()).toBuilder()
                .addAllTroubles(calls.troubles())
                .build();
    }

    /** How many troubles its {@link #callBaselines} hold. */
    synchronized long callTroubles() {
        return judge.outages() + calls.troubles().size();
    }

    synchronized boolean hasCalls() {
        return !calls.isEmpty();
    }

    private void noteTooLate(long nowMillis) {
        if (lateSinceMillis.isEmpty() || nowMillis - lateMillis > LATE_STREAK_MILLIS) {
            lateSinceMillis = OptionalLong.of(nowMillis);
        }
        lateMillis = nowMillis;
        if (nowMillis - lateSinceMillis.getAsLong() >= LATE_STREAK_MILLIS) {
            tooLate.incrementAndGet();
        }
    }

    private OperationBaseline operation(ServiceId service, String fullName) {
        String name = Escape.truncate(fullName, NAME_LENGTH_MAX);
        return operations.computeIfAbsent(
                service.name(), new Operation(service, name), () -> new OperationBaseline(name));
    }

    /** When the node is full, a service that has been idle for a window makes room. */
    private Optional<ServiceCounter> service(ServiceId id) {
        ServiceCounter known = services.get(id);
        if (known != null) {
            return Optional.of(known);
        }
        if (services.size() >= SymptomLimits.SERVICES_MAX) {
            long idleBefore = clock.wallMillis() - config.get().window().toMillis();
            services.values().stream()
                    .filter(service -> service.seenUnixMillis < idleBefore)
                    .min(Comparator.comparingLong(service -> service.seenUnixMillis))
                    .ifPresent(service -> forget(service.id));
        }
        if (services.size() >= SymptomLimits.SERVICES_MAX) {
            return Optional.empty();
        }
        newService = true;
        return Optional.of(services.computeIfAbsent(id, first -> new ServiceCounter(id, stepMillis, nowMillis())));
    }

    private void forget(ServiceId id) {
        services.remove(id);
        if (unsaved.size() < 2 * SymptomLimits.SERVICES_MAX) {
            unsaved.add(id);
        }
    }

    /** The services that this node has a baseline of. */
    synchronized List<ServiceId> known() {
        return Stream.concat(services.keySet().stream(), calls.known().stream())
                .distinct()
                .toList();
    }

    /** Forgets all about a service. */
    public synchronized void retire(ServiceId id) {
        forget(id);
        judge.retire(id.name());
        calls.retire(id.name());
        Set<OperationBaseline> own = new HashSet<>();
        operations.forEach((operation, baseline) -> {
            if (operation.service().equals(id)) {
                own.add(baseline);
            }
        });
        operations.removeIf(own::contains);
    }

    /** Continues from baselines that an earlier run saved. */
    public synchronized void restore(Collection<ServiceBaseline> baselines) {
        for (ServiceBaseline stored : baselines) {
            ServiceId id = new ServiceId(stored.getService(), stored.getEnvironment(), stored.getNamespace());
            service(id).ifPresent(service -> {
                service.restore(stored, clock.wallMillis() - stored.getSeenUnixMillis() < SILENT_MILLIS_MAX);
                stored.getOperationsList()
                        .forEach(operation -> operations.put(
                                id.name(),
                                new Operation(id, operation.getName()),
                                OperationBaseline.of(operation, nowMillis(), clock.wallMillis())));
            });
        }
    }

    /**
     * Advances the window. Call it at least once per step.
     *
     * @param receiving false if this node refuses spans, so that their absence means nothing
     */
    public synchronized Report step(boolean receiving) {
        long nowMillis = nowMillis();
        long unixMillis = clock.wallMillis();
        boolean blind = !receiving || nowMillis - steppedMillis > intervalMillis / 2 + stepMillis;
        steppedMillis = nowMillis;
        boolean urgent = newService;
        newService = false;
        ServiceAlertConfig settings = config.get();
        urgent |= calls.advance(settings, nowMillis, unixMillis);
        for (ServiceCounter service : services.values()) {
            if (blind) {
                service.traffic.markBlind(nowMillis);
            }
            boolean wasTroubled = service.isTroubled(nowMillis);
            urgent |= service.advance(settings, processes, nowMillis, unixMillis);
            if ((service.isTroubled(nowMillis) && !wasTroubled) || service.traffic.volume.hasUnsavedCollapse()) {
                unsaved.add(service.id);
            }
        }
        List<ServiceId> adopted = nowMillis >= intervalEndMillis ? endInterval(nowMillis, unixMillis) : List.of();
        return new Report(this::report, urgent, adopted, takeUnsaved());
    }

    /** Calls get the room that requests leave. */
    private synchronized ServiceHealthReport.Builder report() {
        ServiceHealthReport.Builder report =
                ServiceHealthReport.newBuilder().setStepMillis((int) stepMillis).addAllRequests(describe());
        int bytes = report.getRequestsList().stream()
                .mapToInt(RequestCounter::bytes)
                .sum();
        for (ServiceHealthReport.Calls pair : calls.describe(nowMillis())) {
            bytes += CodedOutputStream.computeMessageSize(ServiceHealthReport.CALLS_FIELD_NUMBER, pair);
            if (bytes <= REPORT_BYTES_MAX + CALLS_BYTES_MIN) {
                report.addCalls(pair);
            } else {
                unreported.incrementAndGet();
            }
        }
        return report;
    }

    /** Services in trouble go first. If room is short, healthy ones lose their slots before any is left out. */
    private synchronized List<Requests> describe() {
        long nowMillis = nowMillis();
        List<Requests> noteworthy = new ArrayList<>();
        List<Requests> healthy = new ArrayList<>();
        for (ServiceCounter service : services.values()) {
            if (service.isActive(nowMillis, SILENT_MILLIS_MAX)) {
                (service.isNoteworthy(nowMillis) ? noteworthy : healthy).add(service.describe(nowMillis));
            }
        }
        noteworthy.sort(Comparator.comparingInt(Requests::getIdleMillis));
        if (Stream.concat(noteworthy.stream(), healthy.stream())
                        .mapToInt(RequestCounter::bytes)
                        .sum()
                > REPORT_BYTES_MAX) {
            noteworthy.replaceAll(
                    requests -> requests.toBuilder().clearSlowMillis().build());
            healthy.replaceAll(requests -> requests.toBuilder()
                    .clearCountSlots()
                    .clearUntimedSlots()
                    .clearFailures()
                    .clearSlowness()
                    .clearStalls()
                    .build());
        }
        return fitting(Stream.concat(noteworthy.stream(), healthy.stream()));
    }

    private static int bytes(Requests requests) {
        return CodedOutputStream.computeMessageSize(ServiceHealthReport.REQUESTS_FIELD_NUMBER, requests);
    }

    private List<Requests> fitting(Stream<Requests> mostUrgentFirst) {
        List<Requests> fitting = new ArrayList<>();
        int bytes = 0;
        for (Requests requests : mostUrgentFirst.toList()) {
            int size = bytes(requests);
            if (bytes + size <= REPORT_BYTES_MAX) {
                bytes += size;
                fitting.add(requests);
            } else {
                unreported.incrementAndGet();
            }
        }
        return fitting;
    }

    private List<ServiceId> endInterval(long nowMillis, long unixMillis) {
        intervalEndMillis = Math.max(nowMillis, intervalEndMillis + intervalMillis);
        Set<ServiceId> adopted = new TreeSet<>();
        for (ServiceCounter service : List.copyOf(services.values())) {
            if (unixMillis - service.seenUnixMillis > UNUSED_MILLIS_MAX) {
                forget(service.id);
            } else if (service.endInterval(
                    config.get().thresholds(service.id.name()),
                    !awaitingRecovery.contains(service.id.key()),
                    nowMillis,
                    unixMillis)) {
                adopted.add(service.id);
            }
        }
        operations.forEach((operation, baseline) -> {
            ServiceCounter service = services.get(operation.service());
            if (adopted.contains(operation.service())) {
                baseline.reset();
            }
            if (service != null && baseline.learn(intervalMillis, unixMillis, service.freezesBaselines(nowMillis))) {
                unsaved.add(service.id);
            }
        });
        unsaved.addAll(adopted);
        if (nowMillis - savedMillis >= SAVE_MILLIS) {
            savedMillis = nowMillis;
            unsaved.addAll(services.keySet());
        }
        return List.copyOf(adopted);
    }

    /** The baselines of all services, to be saved before the daemon stops. */
    public synchronized List<ServiceBaseline> baselines() {
        unsaved.addAll(services.keySet());
        return takeUnsaved();
    }

    private List<ServiceBaseline> takeUnsaved() {
        if (unsaved.isEmpty()) {
            return List.of();
        }
        Map<ServiceId, ServiceBaseline.Builder> stored = new HashMap<>();
        unsaved.forEach(id -> stored.put(
                id,
                Objects.requireNonNullElseGet(services.get(id), () -> new ServiceCounter(id, stepMillis, 0))
                        .stored()));
        unsaved.clear();
        operations.forEach((operation, baseline) -> {
            ServiceBaseline.Builder service = stored.get(operation.service());
            if (service != null && service.getTroubledSinceUnixMillis() > 0 && baseline.hasSucceeded()) {
                service.addOperations(baseline.storedInTrouble());
            } else if (service != null && baseline.slowMillis() > 0) {
                service.addOperations(baseline.stored());
            }
        });
        return stored.values().stream().map(ServiceBaseline.Builder::build).toList();
    }

    private long nowMillis() {
        return Math.floorDiv(clock.monotonicNanos(), 1_000_000);
    }
}
