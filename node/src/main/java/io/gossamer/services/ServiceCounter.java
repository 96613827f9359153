package io.gossamer.services;

import io.gossamer.proto.ServiceBaseline;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.proto.ServiceHealthReport.Requests;
import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.services.CountRing.Field;
import io.gossamer.services.calls.JudgedCalls;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.services.requests.SpanOutcome;
import io.gossamer.storage.trace.Peer;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.Templates;
import io.gossamer.topology.ServiceId;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Counts the requests of one service on this node in steps, and learns what is usual for it. Not thread-safe. */
final class ServiceCounter implements ShareEvidence.Counts {
    /** Per interval. What kind of work the service does loses half its weight in about half an hour. */
    private static final double FADING = 0.996;

    /** Five minutes. Until then, a new service without requests may be a server that is still setting itself up. */
    private static final int SET_UP_STEPS = 150;

    private static final int QUEUES_MAX = 8;
    private static final int PROGRAMS_MAX = 4;
    private static final int SLOW_OPERATIONS_MAX = 16;
    /** Of the calls that hang, this many count in a step even if fewer are usually made. */
    private static final int HANGING_MIN = 2;

    private static final int REQUEST_TIMEOUT = 408;

    /** One finished request. {@code atMillis} is its end, on the monotonic clock. */
    record Request(
            boolean error,
            int status,
            OptionalDouble millis,
            int weight,
            @Nullable TraceId trace,
            OperationBaseline operation,
            long atMillis,
            long lateMillis) {
        static Request of(SpanRecord span, OperationBaseline operation, long atMillis, long lateMillis) {
            int status = span.kind() == SpanKind.SPAN_KIND_SERVER ? SpanOutcome.status(span) : 0;
            return new Request(
                    span.error(),
                    status,
                    OptionalDouble.of(span.durationNanos() / 1e6),
                    SpanOutcome.weight(span),
                    span.traceId(),
                    operation,
                    atMillis,
                    lateMillis);
        }
    }

    private record Example(TraceId trace, long step) {}

    final ServiceId id;
    final TrafficWatch traffic;

    private final long stepMillis;
    private final CountRing steps;
    private final CountRing slots;
    private final ShareBaseline failures;
    private final ShareBaseline slowness;
    private final ShareBaseline stalls;
    private final List<ShareBaseline> shares;
    private final Deque<Example> failedExamples = new ArrayDeque<>(0);
    private final Deque<Example> slowExamples = new ArrayDeque<>(0);
    private final Set<OperationBaseline> slowOperations = new LinkedHashSet<>(0);
    private final Map<String, Long> producedMillis = new HashMap<>(0);
    private final Set<String> programs = new LinkedHashSet<>(0);
    private final FailingOperations failingOperations = new FailingOperations();
    private final Refusals abandoned = new Refusals();
    private final Scanners scanners = new Scanners();
    private final Rejections rejections;
    private final UnfinishedJobs unfinishedJobs = new UnfinishedJobs();
    private boolean logsJobs;
    private String consumes = "";

    /** Recent requests that were served, those of them that began a trace, and those that were messages. */
    private double served;

    private double roots;
    private double messages;

    private boolean serves;
    private long setUpUntilMillis;
    private long movedMillis;
    private Optional<Silence> silence = Optional.empty();
    private long troubledStep = Long.MIN_VALUE;
    private long troubledSinceUnixMillis;
    private long resumedUntilMillis = Long.MIN_VALUE;
    private long adoptedStep = Long.MIN_VALUE;
    private long brokenOperationUntilMillis = Long.MIN_VALUE;
    long seenUnixMillis;

    ServiceCounter(ServiceId id, long stepMillis, long nowMillis) {
        this.id = id;
        this.stepMillis = stepMillis;
        rejections = new Rejections(nowMillis);
        traffic = new TrafficWatch(stepMillis, nowMillis);
        steps = new CountRing(SymptomLimits.WINDOW_STEPS, stepMillis, nowMillis);
        slots = new CountRing(SymptomLimits.SLOTS, stepMillis * SymptomLimits.STEPS_PER_SLOT, nowMillis);
        failures = new ShareBaseline(Defect.FAILED, stepMillis);
        slowness = new ShareBaseline(Defect.SLOW, stepMillis);
        stalls = new ShareBaseline(Defect.STALLED, stepMillis);
        shares = List.of(failures, slowness, stalls);
        setUpUntilMillis = nowMillis + SET_UP_STEPS * stepMillis;
        movedMillis = nowMillis;
    }

    /** @param recent whether the alert of a collapse may still be open */
    void restore(ServiceBaseline stored, boolean recent) {
        // Release 0.4 stored only these counts.
        ServiceBaseline.Share.Builder old = ServiceBaseline.Share.newBuilder().setCount(stored.getUsualCount());
        failures.restore(old.setBad(stored.getUsualFailed()).build());
        stalls.restore(old.setBad(stored.getUsualStalled()).build());
        for (int i = 0; i < Math.min(shares.size(), stored.getSharesCount()); i++) {
            shares.get(i).restore(stored.getShares(i));
        }
        traffic.volume.restore(stored);
        if (recent && stored.getVolume().hasCollapse()) {
            traffic.volume.resume(stored.getVolume().getCollapse(), movedMillis);
        }
        serves |= stored.getServes();
        setUpUntilMillis = Long.MIN_VALUE;
        seenUnixMillis = Math.max(seenUnixMillis, stored.getSeenUnixMillis());
        troubledSinceUnixMillis = stored.getTroubledSinceUnixMillis();
        if (troubledSinceUnixMillis > 0) {
            failures.resume(movedMillis);
            resumedUntilMillis = movedMillis + 2 * SymptomLimits.WINDOW_STEPS * stepMillis;
        }
        if (stored.hasAnswers()) {
            abandoned.restore(stored.getAnswers(), movedMillis);
            scanners.suspend();
        }
    }

    /** What was usual before its present failures; empty if it has none. */
    Optional<ShareEvidence.Usual> usualBeforeFailures() {
        return failures.hasEpisode() ? Optional.of(failures.usual()) : Optional.empty();
    }

    void resumeFailures(float usualCount, float usualFailed) {
        failures.restore(ServiceBaseline.Share.newBuilder()
                .setCount(usualCount)
                .setBad(usualFailed)
                .build());
        failures.resume(movedMillis);
    }

    ServiceBaseline.Builder stored() {
        long sinceUnixMillis =
                troubledSinceUnixMillis == 0 && isTroubled(movedMillis) ? seenUnixMillis : troubledSinceUnixMillis;
        ServiceBaseline.Builder stored = ServiceBaseline.newBuilder();
        if (sinceUnixMillis > 0) {
            stored.setAnswers(abandoned.stored());
        }
        return stored.setService(id.name())
                .setEnvironment(id.environment())
                .setNamespace(id.namespace())
                .addAllShares(shares.stream().map(ShareBaseline::stored).toList())
                .setVolume(traffic.volume.stored(movedMillis))
                .setServes(serves)
                .setSeenUnixMillis(seenUnixMillis)
                .setTroubledSinceUnixMillis(sinceUnixMillis);
    }

    /** Whether a root span that serves nobody counts as a request. It does for a job, but a server's timers and set-up do not. */
    boolean countsOwnWork(SpanRecord root, long nowMillis) {
        return !serves && (nowMillis >= setUpUntilMillis || root.kind() == SpanKind.SPAN_KIND_UNSPECIFIED);
    }

    void add(Request request, ServiceAlertConfig.Thresholds thresholds, long nowMillis) {
        moveTo(nowMillis);
        OperationBaseline operation = request.operation();
        boolean cold = isWarmingUp(thresholds, nowMillis);
        count(Field.SPANS, request, 1);
        count(Field.COUNT, request, request.weight());
        boolean failed = request.error() || request.status() >= 500;
        if (!failed && SpanOutcome.isRefusal(request.status())) {
            failed = operation.addRefusal(request.atMillis());
        } else if (!failed) {
            operation.addSuccess(cold ? OptionalDouble.empty() : request.millis(), request.atMillis());
        }
        if (!failed) {
            failingOperations.addSuccess(operation.name, request.weight());
        } else if (operation.isInUse()) {
            failingOperations.addFailure(operation.name, request.weight(), nowMillis);
        }
        if (failed) {
            countBad(failures, request);
            remember(failedExamples, request);
            long windowMillis = SymptomLimits.WINDOW_STEPS * stepMillis;
            if (operation.addFailure(request.atMillis()) >= windowMillis) {
                brokenOperationUntilMillis = nowMillis + windowMillis / 2;
            }
        }

        boolean learned = thresholds.latency().isZero();
        double millis = request.millis().orElse(0);
        double slowMillis =
                learned ? operation.slowMillis() : thresholds.latency().toNanos() / 1e6;
        if (slowMillis == 0
                || request.millis().isEmpty()
                || cold
                || (learned && !failed && operation.isLongPoll(millis))) {
            count(Field.UNTIMED, request, request.weight());
        } else if (millis > slowMillis) {
            countBad(slowness, request);
            remember(slowExamples, request);
            rememberSlow(operation);
            if (millis > (learned ? operation.stalledMillis() : SymptomLimits.stalledMillis(slowMillis))) {
                countBad(stalls, request);
            }
        }
    }

    /** A younger baseline was itself learned from a new process, so it needs no allowance for one. */
    private boolean isWarmingUp(ServiceAlertConfig.Thresholds thresholds, long nowMillis) {
        return traffic.warmUp.covers(nowMillis)
                && traffic.volume.hasRunForAnHour()
                && !slowness.hasEpisode()
                && !Defect.SLOW.isExplicit(thresholds);
    }

    private void count(Field field, Request request, int amount) {
        steps.add(field, steps.age(request.atMillis()), amount);
        slots.add(field, slots.age(request.atMillis()), amount);
    }

    private void countBad(ShareBaseline share, Request request) {
        share.noteBad();
        count(Field.of(share.defect), request, request.weight());
        int age = steps.age(request.atMillis());
        int leadMillis = (int) Math.min(
                SymptomLimits.AGE_MILLIS_MAX,
                request.lateMillis() + request.millis().orElse(0));
        steps.add(Field.LEAD_MILLIS, age, Math.max(0, leadMillis - steps.get(Field.LEAD_MILLIS, age)));
    }

    private void noteServed(long nowMillis) {
        if (!serves && slots.sum(Field.COUNT) > 0) {
            forgetShares();
        }
        serves = true;
        served++;
        traffic.addRequest(nowMillis, seenUnixMillis);
    }

    private void forgetShares() {
        shares.forEach(ShareBaseline::reset);
        steps.clear();
        slots.clear();
        troubledStep = Long.MIN_VALUE;
        troubledSinceUnixMillis = 0;
    }

    /** Some clients always leave early or ask for unknown paths. They count as failures once they take the place of the site's successes. */
    void addLogged(
            LoggedRequest logged,
            OperationBaseline operation,
            ServiceAlertConfig.Thresholds thresholds,
            long nowMillis) {
        if (!logged.program().isEmpty() && programs.size() < PROGRAMS_MAX) {
            programs.add(logged.program());
        }
        if (logged.job().isPresent()) {
            logsJobs = true;
            unfinishedJobs.add(logged.job().get(), nowMillis);
        } else {
            roots++;
        }
        if (!logged.isFinished()) {
            return;
        }
        noteServed(nowMillis);
        boolean gaveUp = logged.status() == LoggedRequest.ABANDONED;
        if (logged.status() < 400) {
            abandoned.addSuccess(nowMillis);
            scanners.addSuccess(logged.agent());
        }
        boolean stray = rejections.isClientsOwn(logged, nowMillis)
                || (!logged.hasOwnRoute() && (gaveUp || SpanOutcome.isRefusal(logged.status())));
        add(
                new Request(
                        (stray ? !scanners.addRefusal(logged.agent()) : gaveUp) && abandoned.add(nowMillis),
                        stray ? 0 : gaveUp ? REQUEST_TIMEOUT : logged.status(),
                        stray ? OptionalDouble.empty() : logged.millis(),
                        1,
                        null,
                        operation,
                        nowMillis,
                        0),
                thresholds,
                nowMillis);
    }

    /** Adds a window of one pair's calls, which have been compared with their own past already. */
    void addCalls(JudgedCalls calls, long nowMillis) {
        moveTo(nowMillis);
        int failed = calls.failures().count();
        // A call that waits counts in every step. A pile of them would pass for traffic, beside which failures seem
        // rare.
        int hanging = (int) Math.min(
                calls.delays().hanging(), Math.max(HANGING_MIN, calls.habit().usualPerSecond() * stepMillis / 1e3));
        if (calls.succeeded() == 0 && failures.hasEpisode() && stalls.hasBeenRipe()) {
            hanging = Math.min(hanging, failed);
        }
        int stalled = calls.delays().stalled() - calls.delays().hanging() + hanging;
        int count = Math.max(calls.succeeded() + failed + hanging, stalled);
        add(Field.COUNT, count);
        add(Field.SPANS, (int) Math.ceil(count * calls.watchedShare()));
        add(Field.UNTIMED, count - Math.min(count, calls.delays().timed()));
        add(Field.FAILED, failed);
        add(Field.SLOW, stalled);
        add(Field.STALLED, stalled);
        if (failed > 0) {
            failures.noteBad();
        }
        if (stalled > 0) {
            slowness.noteBad();
            stalls.noteBad();
            int leadMillis = (int) Math.min(
                    SymptomLimits.WINDOW_STEPS * stepMillis, calls.delays().millis());
            // A call that goes on waiting is counted in each step, and began before the first of them.
            steps.add(Field.LEAD_MILLIS, 0, steps.sum(Field.STALLED) > stalled ? 0 : leadMillis);
        }
    }

    private void add(Field field, int amount) {
        steps.add(field, 0, amount);
        slots.add(field, 0, amount);
    }

    /** Notes a request or message that came from outside the service. */
    void addServed(SpanRecord span, long nowMillis) {
        noteServed(nowMillis);
        if (span.kind() == SpanKind.SPAN_KIND_CONSUMER) {
            messages++;
            Peer queue = Peer.of(span);
            consumes = queue.type() == Peer.Type.QUEUE ? queue.name() : consumes;
        } else if (span.parentId() == 0) {
            roots++;
        }
    }

    void addProduced(SpanRecord span, long nowMillis) {
        Peer queue = Peer.of(span);
        if (queue.type() == Peer.Type.QUEUE
                && (producedMillis.size() < QUEUES_MAX || producedMillis.containsKey(queue.name()))) {
            producedMillis.put(queue.name(), nowMillis);
        }
    }

    private void rememberSlow(OperationBaseline operation) {
        slowOperations.remove(operation);
        slowOperations.add(operation);
        if (slowOperations.size() > SLOW_OPERATIONS_MAX) {
            slowOperations.remove(slowOperations.iterator().next());
        }
    }

    private void remember(Deque<Example> examples, Request request) {
        if (request.trace() != null) {
            examples.addFirst(new Example(request.trace(), Math.floorDiv(request.atMillis(), stepMillis)));
        }
        if (examples.size() > SymptomLimits.EXAMPLES_MAX) {
            examples.removeLast();
        }
    }

    /** Drops the steps that have left the window, and learns from them unless there was trouble since. */
    private void moveTo(long nowMillis) {
        if (nowMillis != movedMillis) {
            movedMillis = nowMillis;
            boolean calm = troubledStep <= Math.floorDiv(nowMillis, stepMillis) - SymptomLimits.WINDOW_STEPS;
            steps.advance(nowMillis, calm ? this::learnOldestStep : () -> {});
            slots.advance(nowMillis, () -> {});
        }
    }

    private void learnOldestStep() {
        int age = SymptomLimits.WINDOW_STEPS - 1;
        double sampled = (double) steps.get(Field.SPANS, age) / Math.max(1, steps.get(Field.COUNT, age));
        for (ShareBaseline share : shares) {
            share.learn(sampled * steps.eligible(share.defect, age), sampled * steps.get(Field.of(share.defect), age));
        }
    }

    /** Moves on to the present. Returns whether the leader should hear of the service at once. */
    boolean advance(ServiceAlertConfig config, Processes processes, long nowMillis, long unixMillis) {
        moveTo(nowMillis);
        ServiceAlertConfig.Thresholds thresholds =
                isWorker() ? config.thresholds(id.name()).forJobs() : config.thresholds(id.name());
        boolean troubled = false;
        for (ShareBaseline share : shares) {
            troubled |= share.test(this, thresholds, nowMillis, unixMillis);
            troubled |= (config.holdForSet() || share.defect.isExplicit(thresholds))
                    && isOverLimit(share.defect, steps, thresholds);
        }
        troubledStep = troubled ? Math.floorDiv(nowMillis, stepMillis) : troubledStep;
        Optional<Silence> earlier = silence;
        silence = traffic.check(processes, nowMillis, unixMillis);
        if (isWorker() && unfinishedJobs.areOverdue(nowMillis) && !traffic.worksUnseen()) {
            silence = Optional.of(silence
                    .orElseGet(() -> Silence.newBuilder()
                            .setRequestsPerSecond((float) (1e3 * traffic.volume.rate()))
                            .build())
                    .toBuilder()
                    .setHabit(Silence.Habit.HABIT_BUSY)
                    .build());
        }
        return (troubled && steps.sum(Field.COUNT) > 0)
                || !silence.equals(earlier)
                || (silence.isPresent() && traffic.idleMillis(nowMillis) < SymptomLimits.WINDOW_STEPS * stepMillis);
    }

    private boolean isWorker() {
        return logsJobs && roots < 1;
    }

    private static boolean isOverLimit(Defect defect, CountRing counts, ServiceAlertConfig.Thresholds thresholds) {
        long eligible = counts.sum(Field.COUNT) - (defect == Defect.FAILED ? 0 : counts.sum(Field.UNTIMED));
        return counts.sum(Field.of(defect)) > defect.limit(thresholds) * eligible;
    }

    @Override
    public double[] bad(Defect defect, BadShare.Scale scale) {
        return (scale == BadShare.Scale.STEPS ? steps : slots).bad(defect);
    }

    @Override
    public double[] total(Defect defect, BadShare.Scale scale) {
        return (scale == BadShare.Scale.STEPS ? steps : slots).total(defect);
    }

    @Override
    public double sampled() {
        return steps.sum(Field.COUNT) == 0 ? 1 : (double) steps.sum(Field.SPANS) / steps.sum(Field.COUNT);
    }

    /** Whether its report says more than that it is healthy. */
    boolean isNoteworthy(long nowMillis) {
        return isTroubled(nowMillis)
                || hasEpisode()
                || silence.isPresent()
                || traffic.volume.shortfall(nowMillis).isPresent();
    }

    private boolean hasEpisode() {
        return failures.hasEpisode() || slowness.hasEpisode() || stalls.hasEpisode();
    }

    /** Whether there was trouble within the last interval. */
    boolean isTroubled(long nowMillis) {
        return troubledStep >= Math.floorDiv(nowMillis, stepMillis) - SymptomLimits.STEPS_PER_INTERVAL;
    }

    /** Whether its operations' usual rates and times have to stay. After a restart, it takes a while to find the trouble again. */
    boolean freezesBaselines(long nowMillis) {
        return isTroubled(nowMillis) || nowMillis < resumedUntilMillis;
    }

    /** Ends an interval. Returns true if trouble has lasted so long that it is now the usual level. */
    boolean endInterval(ServiceAlertConfig.Thresholds thresholds, boolean mayAdopt, long nowMillis, long unixMillis) {
        long now = Math.floorDiv(nowMillis, stepMillis);
        if (traffic.endInterval(mayAdopt, nowMillis, unixMillis)) {
            adoptedStep = now;
            return true;
        }
        abandoned.learn(stepMillis * SymptomLimits.STEPS_PER_INTERVAL, freezesBaselines(nowMillis));
        scanners.endInterval(isTroubled(nowMillis));
        failingOperations.endInterval(nowMillis - stepMillis * SymptomLimits.STEPS_PER_SLOT * SymptomLimits.SLOTS);
        producedMillis.values().removeIf(millis -> nowMillis - millis > SymptomLimits.AGE_MILLIS_MAX);
        if (steps.sum(Field.COUNT) == 0) {
            return false;
        }
        served *= FADING;
        roots *= FADING;
        messages *= FADING;
        if (troubledStep < now - SymptomLimits.WINDOW_STEPS && !hasEpisode()) {
            troubledSinceUnixMillis = 0;
            scanners.resume();
            return false;
        }
        troubledSinceUnixMillis = troubledSinceUnixMillis == 0 ? unixMillis : troubledSinceUnixMillis;
        // Failures above their limit, and a latency that the user has set, are never usual.
        if (!mayAdopt
                || unixMillis - troubledSinceUnixMillis < SymptomLimits.ADOPTION_MILLIS
                || !isTroubled(nowMillis)
                || isOverLimit(Defect.FAILED, slots, thresholds)
                || isOverLimit(Defect.FAILED, steps, thresholds)
                || (slots.sum(Field.SLOW) > 0 && !thresholds.latency().isZero())) {
            return false;
        }
        forgetShares();
        adoptedStep = now;
        return true;
    }

    /** Whether the leader has any use for its counts. */
    boolean isActive(long nowMillis, long memoryMillis) {
        return slots.sum(Field.COUNT) > 0
                || silence.isPresent()
                || !producedMillis.isEmpty()
                || (traffic.hasServed() && traffic.idleMillis(nowMillis) < memoryMillis);
    }

    Requests describe(long nowMillis) {
        long now = Math.floorDiv(nowMillis, stepMillis);

        Requests.Builder requests = Requests.newBuilder()
                .setService(id.name())
                .setEnvironment(id.environment())
                .setNamespace(id.namespace())
                .setCount(steps.sum(Field.COUNT))
                .setSpans(steps.sum(Field.SPANS))
                .setFailed(steps.sum(Field.FAILED))
                .setSlow(steps.sum(Field.SLOW))
                .setTimed(steps.sum(Field.COUNT) - steps.sum(Field.UNTIMED))
                .addAllCountSteps(steps.series(Field.COUNT))
                .addAllFailedSteps(steps.series(Field.FAILED))
                .addAllUntimedSteps(steps.series(Field.UNTIMED))
                .addAllSlowSteps(steps.series(Field.SLOW))
                .addAllStalledSteps(steps.series(Field.STALLED))
                .addAllCountSlots(slots.series(Field.COUNT))
                .addAllUntimedSlots(slots.series(Field.UNTIMED))
                .setUsualCount((float) failures.usual().count())
                .setUsualFailed((float) failures.usual().bad())
                .setUsualStalled(
                        (float) (stalls.usual().share() * failures.usual().count()))
                .addAllPrograms(programs)
                .setEntry(2 * roots > served)
                .setConsumes(2 * messages > served ? consumes : "")
                .setIdleMillis(saturated(traffic.idleMillis(nowMillis)))
                .setLeadMillis(steps.series(Field.LEAD_MILLIS).stream().reduce(0, Math::max))
                .setAdopted(adoptedStep > now - 2 * SymptomLimits.WINDOW_STEPS);
        requests.addAllFailedTraces(traces(failedExamples, failures, now))
                .addAllSlowTraces(traces(slowExamples, slowness, now));
        producedMillis.forEach((queue, millis) -> requests.putProduces(queue, saturated(nowMillis - millis)));
        describe(failures, nowMillis).ifPresent(requests::setFailures);
        describe(slowness, nowMillis).ifPresent(requests::setSlowness);
        describe(stalls, nowMillis).ifPresent(requests::setStalls);
        if (isTroubled(nowMillis) || hasEpisode()) {
            requests.addAllFailingOperations(failingOperations.describe(nowMillis));
            slowOperations.forEach(operation ->
                    requests.putSlowMillis(Templates.ofOperation(operation.name), (float) operation.slowMillis()));
        }
        if (isWorker()) {
            requests.setJobs(unfinishedJobs.describe());
        }
        silence.ifPresent(requests::setSilence);
        traffic.volume.shortfall(nowMillis).ifPresent(requests::setShortfall);
        return requests.build();
    }

    private Optional<ServiceHealthReport.Share> describe(ShareBaseline share, long nowMillis) {
        if (slots.sum(Field.of(share.defect)) == 0 && !share.hasEpisode()) {
            return Optional.empty();
        }
        ShareEvidence.Usual usual = share.usual();
        return Optional.of(ServiceHealthReport.Share.newBuilder()
                .addAllSlots(slots.series(Field.of(share.defect)))
                .setUsualCount((float) usual.count())
                .setUsualBad((float) usual.bad())
                .setDispersion((float) usual.dispersion())
                .setBurstSeconds((float) usual.burstSeconds())
                .setRecovering(share.isRecovering(nowMillis))
                .setWholeOperation(share.defect == Defect.FAILED && nowMillis < brokenOperationUntilMillis)
                .build());
    }

    /** Those of the window, or older ones while the trouble of a quiet service lasts. */
    private static List<String> traces(Deque<Example> examples, ShareBaseline share, long now) {
        examples.removeIf(example -> !share.hasEpisode() && example.step() <= now - SymptomLimits.WINDOW_STEPS);
        return examples.stream().map(example -> example.trace().toString()).toList();
    }

    private static int saturated(long value) {
        return (int) Math.min(Integer.MAX_VALUE, value);
    }
}
