package io.gossamer.diagnosis;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.control.ControlView;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.detect.Runbook;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.incident.SymptomAlerts;
import io.gossamer.diagnosis.sample.Period;
import io.gossamer.diagnosis.sample.Sampler;
import io.gossamer.diagnosis.spans.Baseline;
import io.gossamer.diagnosis.spans.Sample;
import io.gossamer.diagnosis.spans.SlowThresholds;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.DiagnoseReply;
import io.gossamer.proto.DiagnoseRequest;
import io.gossamer.proto.RootCauseReply;
import io.gossamer.proto.RootCauseRequest;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.telemetry.query.ReadMemory;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers a root-cause query: chooses the periods, draws the samples and explains the range. Blocking and thread-safe. */
final class RootCauseAnalysis {
    private static final long DEFAULT_RANGE_NANOS = Duration.ofMinutes(5).toNanos();
    private static final long PROBES_TIMEOUT_SECONDS = 8;
    private static final int SUSPECTS_MAX = 10;

    /** With fewer traces, a fault in a fifth of the requests can pass for chance. */
    private static final int CONCLUSIVE_TRACES_MIN = 20;

    /** The heap that the largest sample and its series take, with a margin. */
    private static final long HEAP_BYTES = 64L << 20;

    /** The rest of the node. */
    record Sources(
            Clock clock,
            Supplier<ControlView> control,
            Supplier<ServiceAlertConfig> config,
            Supplier<MeshEvidence> evidence,
            ReadMemory memory,
            Function<DiagnoseRequest, CompletableFuture<DiagnoseReply>> probes,
            TopologyAnalysis topology) {}

    private final Sources sources;

    RootCauseAnalysis(Sources sources) {
        this.sources = sources;
    }

    RootCauseReply query(RootCauseRequest request) {
        long now = sources.clock().wallNanos();
        long end = request.hasEnd() ? nanos("end", request.getEnd()) : now;
        long start = request.hasStart()
                ? nanos("start", request.getStart())
                : start(Math.min(end, settledNanos()), DEFAULT_RANGE_NANOS, request.getService());
        TimeRange range = ordered(start, end, "start", "end");
        Optional<Period> given = givenBaseline(request, range);
        CompletableFuture<DiagnoseReply> probes = probes(request, end, now);
        return withMemory(() -> answer(request, range, given, probes));
    }

    private RootCauseReply answer(
            RootCauseRequest request,
            TimeRange asked,
            Optional<Period> given,
            CompletableFuture<DiagnoseReply> probes) {
        MeshEvidence evidence = sources.evidence().get();
        List<AlertRecord> firing =
                Alerts.firing(sources.control().get(), asked, sources.config().get());
        Sampler sampler = new Sampler(
                evidence.nodes(),
                Stream.concat(
                                Stream.of(request.getService()),
                                firing.stream().map(alert -> alert.getLabelsOrDefault("service", "")))
                        .filter(name -> !name.isEmpty())
                        .toList());
        List<String> warnings = new ArrayList<>();
        TimeRange range = asked;
        Sample sample = sampler.draw(Period.of(range), Sampler.Size.RANGE, settledFor(range));
        Baselines.Choice choice = given.map(period -> new Baselines.Choice(period, baseline(sampler, period)))
                .orElseGet(() -> Baselines.choose(
                        asked.fromNanos(),
                        sampler,
                        sources.control().get(),
                        sources.config().get(),
                        SlowThresholds.of(
                                sources.config().get(),
                                asked.toNanos() >= settledNanos()
                                        ? sources.topology().monitor().symptoms()
                                        : List.of()),
                        request.getService().isEmpty() ? latestTroubled(firing) : Set.of(request.getService())));
        Period period = choice.period();
        Baseline baseline = choice.baseline();
        Evidence.Scope whole =
                new Evidence.Scope(range, period, firing, Alerts.absent(firing, List.of()), request.getService());
        Explanation charged = evidence.explain(sample, baseline, whole);
        List<Cause> causes = charged.causes();
        if (given.isEmpty()
                && baseline.isTooSmall()
                && sample.traces().size() >= 3 * CauseThresholds.BASELINE_TRACES_MIN) {
            long[] starts = sample.traces().stream()
                    .mapToLong(trace -> trace.get(0).startNanos)
                    .sorted()
                    .toArray();
            long split = Math.max(asked.fromNanos() + 1, Math.min(asked.toNanos() - 1, starts[starts.length / 3]));
            period = Period.of(new TimeRange(asked.fromNanos(), split));
            range = new TimeRange(split, asked.toNanos());
            baseline = baseline(sampler, period);
            sample = sampler.draw(Period.of(range), Sampler.Size.RANGE, settledFor(range));
            warnings.add("There is no healthy traffic before the range, so its first third served as the baseline.");
            List<Cause> changed = evidence.explain(
                            sample,
                            baseline,
                            new Evidence.Scope(range, period, firing, whole.absent(), request.getService()))
                    .causes();
            causes = withLasting(changed, causes);
        }
        if (baseline.isTooSmall() && !causes.isEmpty()) {
            warnings.add("The baseline has too few traces to compare with, so delays may have been missed.");
        }
        Predicate<String> wanted =
                name -> request.getService().isEmpty() || name.equalsIgnoreCase(request.getService());
        if (asked.toNanos() >= settledNanos()) {
            List<AlertRecord> open = SymptomAlerts.withSigns(sources.control().get()).stream()
                    .filter(alert -> wanted.test(SymptomAlerts.service(alert).name()))
                    .toList();
            causes = sources.topology()
                    .explain(open, List.of(), new Explanation(causes, charged.facts()))
                    .causes();
        }
        TimeRange examined = range;
        List<CauseSuspect> suspects = causes.stream()
                .limit(SUSPECTS_MAX)
                .map(cause -> Onsets.correct(cause.suspect(), examined, firing))
                .toList();
        suspects = withRecorded(suspects, firing, wanted);
        if (request.getService().isEmpty()) {
            suspects = NetworkSuspects.merge(
                    suspects,
                    firing,
                    await(probes, warnings),
                    sample.traces().isEmpty() ? evidence.shortages(range, period) : List.of(),
                    range.toNanos() / 1_000_000);
        }
        RootCauseReply.Builder reply = RootCauseReply.newBuilder()
                .addAllSuspects(suspects.stream()
                        .map(suspect -> suspect.toBuilder()
                                .addAllCommands(Runbook.commands(suspect))
                                .build())
                        .toList())
                .setSummary(conclusion(suspects, sample, baseline, request.getService(), evidence.isComplete()))
                .setStart(Timestamps.fromNanos(range.fromNanos()))
                .setEnd(Timestamps.fromNanos(range.toNanos()))
                .setTraces(sample.traces().size())
                .setBaselineTraces(baseline.traces())
                .setCoverage(evidence.coverage().addAllWarnings(warnings).addAllWarnings(sampler.warnings()));
        if (!period.isEmpty()) {
            reply.setBaselineStart(Timestamps.fromNanos(period.extent().fromNanos()))
                    .setBaselineEnd(Timestamps.fromNanos(period.extent().toNanos()));
        }
        return reply.build();
    }

    /** Sockets and log patterns are kept only for minutes, so the incidents of the range supply what they showed. */
    private static List<CauseSuspect> withRecorded(
            List<CauseSuspect> found, List<AlertRecord> firing, Predicate<String> service) {
        Set<String> named = found.stream()
                .filter(suspect -> suspect.getConfidence().equals(Cause.HIGH))
                .map(CauseSuspect::getSubject)
                .collect(Collectors.toCollection(HashSet::new));
        double ceiling = found.stream()
                .filter(suspect -> suspect.getConfidence().equals(Cause.HIGH))
                .mapToDouble(CauseSuspect::getScore)
                .min()
                .orElse(CauseThresholds.CONFIDENT_SCORE);
        Stream<CauseSuspect> recorded = firing.stream()
                .sorted(Comparator.comparingLong(alert -> -alert.getPendingAt().getStateNanos()))
                .map(alert -> alert.hasResolvedAt() || alert.hasClearSince()
                        ? ended(alert).setScore(ceiling).build()
                        : alert.getCause())
                .filter(cause -> !cause.getMechanism().isEmpty()
                        && cause.getAffectedServicesList().stream().anyMatch(service)
                        && named.add(cause.getSubject()));
        return Stream.concat(found.stream(), recorded)
                .sorted(Comparator.comparingDouble(suspect -> -suspect.getScore()))
                .limit(SUSPECTS_MAX)
                .toList();
    }

    private static CauseSuspect.Builder ended(AlertRecord alert) {
        long endMillis = (alert.hasClearSince() ? alert.getClearSince() : alert.getResolvedAt()).getWallUnixMillis();
        return alert.getCause().toBuilder()
                .setSummary((alert.getLapsed() ? "Closed" : "Ended") + Phrases.at(Timestamps.fromMillis(endMillis))
                        + ": " + alert.getCause().getSummary());
    }

    /** Failures that last through the whole range do not stand out from its first third, so they are taken from the analysis without it. */
    private static List<Cause> withLasting(List<Cause> changed, List<Cause> withoutBaseline) {
        List<Cause> lasting = withoutBaseline.stream()
                .filter(cause -> cause.isConfident()
                        && cause.alarming()
                        && changed.stream().noneMatch(Cause::isConfident))
                .toList();
        return Stream.concat(
                        lasting.stream(),
                        changed.stream()
                                .filter(cause -> lasting.stream()
                                        .noneMatch(other -> other.suspect()
                                                .getIdentity()
                                                .equals(cause.suspect().getIdentity()))))
                .toList();
    }

    /** Says "nothing stands out" only of traffic that was compared. */
    static String conclusion(
            List<CauseSuspect> suspects, Sample sample, Baseline baseline, String service, boolean complete) {
        Optional<CauseSuspect> best = suspects.stream()
                .findFirst()
                .filter(first -> !first.getConfidence().equals(Cause.LOW));
        if (best.isPresent()) {
            return best.get().getSummary();
        }
        if (!complete) {
            return "No cause was found, but the spans of some nodes could not be read.";
        }
        if (!service.isEmpty() && sample.requests().keySet().stream().noneMatch(service::equalsIgnoreCase)) {
            return "There are no spans of " + Escape.truncate(service, 64)
                    + " in this range, and no incident with a known cause. `gossamer alerts why` shows its counts and alerts.";
        }
        if (sample.traces().isEmpty()) {
            return "There are no spans in this range, so no service was examined.";
        }
        if (baseline.isTooSmall()) {
            return "The baseline has too few traces to compare with.";
        }
        if (sample.traces().size() < CONCLUSIVE_TRACES_MIN) {
            return "No cause was found, but the range has too few traces to rule one out. Try a longer range.";
        }
        return suspects.isEmpty() ? "Nothing stands out." : "Nothing stands out clearly.";
    }

    private static Optional<Period> givenBaseline(RootCauseRequest request, TimeRange range) {
        if (!request.hasBaselineStart() && !request.hasBaselineEnd()) {
            return Optional.empty();
        }
        long end = request.hasBaselineEnd() ? nanos("baseline_end", request.getBaselineEnd()) : range.fromNanos();
        long start = request.hasBaselineStart()
                ? nanos("baseline_start", request.getBaselineStart())
                : end - Duration.ofMinutes(30).toNanos();
        Period period =
                Period.of(ordered(start, end, "baseline_start", "baseline_end")).without(range);
        if (period.isEmpty()) {
            throw CallFailure.invalid("the baseline lies within the range", "give a baseline from another time");
        }
        return Optional.of(period);
    }

    private static TimeRange ordered(long start, long end, String startName, String endName) {
        if (start >= end) {
            throw CallFailure.invalid(startName + " is not before " + endName, "give an earlier " + startName);
        }
        return new TimeRange(Math.max(0, start), end);
    }

    private static long nanos(String field, Timestamp time) {
        if (!Timestamps.isValid(time)
                || time.getSeconds() < 0
                || time.getSeconds() > TimeRange.ALL.toNanos() / 1_000_000_000) {
            throw CallFailure.invalid(field + " is out of range", "give a time from 1970 to 2199");
        }
        return Timestamps.toNanos(time);
    }

    /** Exporters send in batches, so the last interval is incomplete. */
    private long settledNanos() {
        return sources.clock().wallNanos() - sources.config().get().interval().toNanos();
    }

    /** A short range cannot spare its last interval, and one that ends in the future was imported whole. */
    private long settledFor(TimeRange range) {
        ServiceAlertConfig config = sources.config().get();
        boolean whole = range.toNanos() - range.fromNanos() < config.window().toNanos() / 2
                || range.toNanos()
                        > sources.clock().wallNanos() + config.interval().toNanos();
        return whole ? Long.MAX_VALUE : settledNanos();
    }

    /** Goes back by {@code lengthNanos}, but not beyond the beginning of the service's trouble, or else of any, that goes on at the end. */
    private long start(long endNanos, long lengthNanos, String service) {
        long began = began(endNanos, service::equalsIgnoreCase)
                .or(() -> began(endNanos, name -> true))
                .orElse(0L);
        return Math.max(began, endNanos - lengthNanos);
    }

    private Optional<Long> began(long endNanos, Predicate<String> name) {
        return SymptomAlerts.troubledTimes(
                        sources.control().get(), sources.config().get().interval(), name)
                .stream()
                .filter(range -> range.fromNanos() < endNanos && range.toNanos() >= endNanos)
                .map(TimeRange::fromNanos)
                .min(Long::compare);
    }

    private static Set<String> latestTroubled(List<AlertRecord> firing) {
        List<List<AlertRecord>> waves =
                Waves.of(firing.stream().filter(SymptomAlerts::isSymptom).toList());
        return waves.isEmpty() ? Set.of() : SymptomAlerts.names(waves.get(waves.size() - 1));
    }

    private Baseline baseline(Sampler sampler, Period period) {
        return Baselines.draw(
                sampler, period, SlowThresholds.of(sources.config().get(), List.of()));
    }

    private <T> T withMemory(Supplier<T> work) {
        return sources.memory().with(budget -> {
            budget.charge(HEAP_BYTES);
            return work.get();
        });
    }

    private CompletableFuture<DiagnoseReply> probes(RootCauseRequest request, long endNanos, long nowNanos) {
        DiagnoseRequest.Builder at = DiagnoseRequest.newBuilder();
        if (!request.getService().isEmpty()) {
            return CompletableFuture.completedFuture(DiagnoseReply.getDefaultInstance());
        }
        return sources.probes().apply((endNanos < nowNanos ? at.setAt(Timestamps.fromNanos(endNanos)) : at).build());
    }

    private static DiagnoseReply await(CompletableFuture<DiagnoseReply> probes, List<String> warnings) {
        try {
            return probes.get(PROBES_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException failed) {
            warnings.add("Probes were not examined, because the nodes did not answer in time.");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return DiagnoseReply.getDefaultInstance();
    }
}
