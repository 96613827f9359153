package io.gossamer.services;

import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.services.requests.SpanOutcome;
import io.gossamer.storage.trace.Deployment;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notices when the steady traffic of one service on this node stops abruptly. It goes by when spans arrive, on the monotonic clock, so
 * late spans and wrong clocks do not matter. Not thread-safe.
 */
final class TrafficWatch {
    private static final int HISTORY_INTERVALS = 30;

    /** The rate just before a silence is measured over this many intervals. */
    private static final int LATEST_INTERVALS = 3;

    /** A silence must be this many times longer than the pauses that the service makes anyway. */
    private static final double PAUSE_FACTOR = 2.5;

    /** Traffic that would take longer than this many intervals to be missed is left to {@link TrafficVolume}. */
    private static final int SILENCE_INTERVALS_MAX = 18;

    private static final int SENDERS_MAX = 16;

    private static final class Sender {
        final Origin origin;
        final int port;
        long seenMillis;

        @Nullable
        Supplier<Silence.Process> check;

        Sender(Origin origin, int port) {
            this.origin = origin;
            this.port = port;
        }
    }

    /** @param pauseMillis the longest pause since the previous one */
    private record Arrival(long atMillis, long requests, long pauseMillis) {}

    private record Before(double rate, long pauseMillis) {}

    final TrafficVolume volume;
    final WarmUp warmUp = new WarmUp();

    private final long stepMillis;
    private final long intervalMillis;

    /** The running total of requests after some of the latest batches, oldest first. */
    private final Deque<Arrival> arrivals = new ArrayDeque<>();

    private final Map<String, Sender> senders = new HashMap<>(2);
    private @Nullable LogWriter writer;
    private long requests;
    private long servedMillis;
    private long blindMillis;
    private long pauseMillis;
    private @Nullable Silence silence;
    private long silenceFoundMillis;

    /** The {@link #steadyRate} before the present silence, and the {@link #usualPauseMillis}, once they have been needed. */
    private @Nullable Before before;

    TrafficWatch(long stepMillis, long nowMillis) {
        this.stepMillis = stepMillis;
        volume = new TrafficVolume(stepMillis);
        intervalMillis = stepMillis * SymptomLimits.STEPS_PER_INTERVAL;
        servedMillis = nowMillis;
        blindMillis = nowMillis;
    }

    boolean hasServed() {
        return requests > 0;
    }

    long idleMillis(long nowMillis) {
        return nowMillis - servedMillis;
    }

    void addRequest(long nowMillis, long unixMillis) {
        volume.addRequest(nowMillis, unixMillis, isBroken());
        before = null;
        if (nowMillis > servedMillis && requests > 0) {
            if (arrivals.isEmpty() || servedMillis - arrivals.getLast().atMillis() >= intervalMillis / 2) {
                arrivals.addLast(new Arrival(servedMillis, requests, pauseMillis));
                pauseMillis = 0;
            }
            // An outage is not a pause that the service makes anyway.
            pauseMillis = isBroken() ? pauseMillis : Math.max(pauseMillis, idleMillis(nowMillis));
            while (arrivals.size() > 1
                    && nowMillis - arrivals.getFirst().atMillis() > HISTORY_INTERVALS * intervalMillis) {
                arrivals.removeFirst();
            }
        }
        silence = null;
        servedMillis = nowMillis;
        requests++;
    }

    private boolean isBroken() {
        return silence != null
                && (silence.getProcess() == Silence.Process.PROCESS_EXITED
                        || silence.getProcess() == Silence.Process.PROCESS_FROZEN);
    }

    /** The longest pause that has recurred, or that happened just before. A single earlier one was a start-up or an outage elsewhere. */
    private long usualPauseMillis() {
        long latest = arrivals.stream()
                .filter(arrival ->
                        servedMillis - arrival.atMillis() < ServiceAlertConfig.WINDOW_INTERVALS * intervalMillis)
                .mapToLong(Arrival::pauseMillis)
                .reduce(pauseMillis, Math::max);
        return arrivals.stream()
                .map(Arrival::pauseMillis)
                .sorted(Comparator.reverseOrder())
                .skip(1)
                .limit(1)
                .reduce(latest, Math::max);
    }

    void addSender(Origin origin, SpanRecord request, long nowMillis) {
        String identity = Processes.identity(origin);
        warmUp.addSender(identity, Deployment.of(origin).version(), nowMillis);
        if (senders.size() < SENDERS_MAX || senders.containsKey(identity)) {
            senders.computeIfAbsent(
                            identity,
                            first -> new Sender(origin, SpanOutcome.number(request, "net.host.port", "server.port")))
                    .seenMillis = nowMillis;
        }
    }

    void addWriter(LoggedRequest request, SampledPrograms programs) {
        if (writer == null) {
            writer = new LogWriter(programs);
        }
        writer.add(request);
    }

    /** Spans could not have been received until now. */
    void markBlind(long nowMillis) {
        volume.skipTo(nowMillis);
        blindMillis = nowMillis;
    }

    boolean worksUnseen() {
        return writer != null && senders.isEmpty() && writer.worksUnseen();
    }

    /** Returns true if a collapse has lasted so long that it is now the usual level. */
    boolean endInterval(boolean mayAdopt, long nowMillis, long unixMillis) {
        senders.values().removeIf(sender -> servedMillis - sender.seenMillis > intervalMillis);
        return volume.endInterval(mayAdopt, nowMillis, unixMillis);
    }

    /** The current silence, if requests were expected during it. */
    Optional<Silence> check(Processes processes, long nowMillis, long unixMillis) {
        for (Sender sender : senders.values()) {
            if (sender.check == null) {
                sender.check = processes.watch(sender.origin, sender.port);
            }
        }
        // A site whose silence began while its log was still read stays silent.
        if (worksUnseen() && (silence == null || (writer != null && writer.isWorker()))) {
            markBlind(nowMillis);
            silence = null;
            return Optional.empty();
        }
        long silentMillis = nowMillis - Math.max(servedMillis, blindMillis);
        double rate = abruptRate(silentMillis);
        volume.advance(nowMillis, unixMillis, rate > 0);
        if (silence == null
                && (volume.isMissed(nowMillis)
                        || rate * Math.min(silentMillis, SILENCE_INTERVALS_MAX * intervalMillis)
                                >= SymptomLimits.EXPECTED_MIN)) {
            silenceFoundMillis = nowMillis;
            silence = Silence.newBuilder()
                    .setRequestsPerSecond((float) (1e3 * (rate > 0 ? rate : volume.rate())))
                    .build();
        }
        // A process that is stopped long after its traffic ended did not cause that.
        if (silence != null
                && (nowMillis - silenceFoundMillis <= intervalMillis || (senders.isEmpty() && isBroken()))) {
            silence = silence.toBuilder().setProcess(processState()).build();
        }
        if (silence != null) {
            silence = silence.toBuilder()
                    .setHabit(volume.habit(isBroken(), nowMillis, unixMillis))
                    .build();
        }
        return Optional.ofNullable(silence);
    }

    /** The rate before a silence that is far longer than the latest pauses; otherwise 0. */
    private double abruptRate(long silentMillis) {
        if (silentMillis < SymptomLimits.SILENCE_STEPS * stepMillis) {
            return 0;
        }
        if (before == null) {
            before = new Before(steadyRate(), usualPauseMillis());
        }
        return silentMillis >= PAUSE_FACTOR * before.pauseMillis() ? before.rate() : 0;
    }

    /** Requests per millisecond just before the last one; 0 if the traffic was young or already falling. */
    private double steadyRate() {
        Arrival oldest = arrivals.peekFirst();
        if (oldest == null || servedMillis - oldest.atMillis() < SymptomLimits.ESTABLISHED_INTERVALS * intervalMillis) {
            return 0;
        }
        // The median, so that a recent surge does not make ordinary traffic look like its end.
        List<Double> rates = new ArrayList<>();
        Arrival later = new Arrival(servedMillis, requests, 0);
        for (Iterator<Arrival> older = arrivals.descendingIterator(); older.hasNext(); ) {
            Arrival earlier = older.next();
            if (later.atMillis() - earlier.atMillis() >= LATEST_INTERVALS * intervalMillis) {
                rates.add((double) (later.requests() - earlier.requests()) / (later.atMillis() - earlier.atMillis()));
                later = earlier;
            }
        }
        double latest = rates.get(0);
        Collections.sort(rates);
        return latest >= SymptomLimits.ABRUPT_SHARE * rates.get(rates.size() / 2) ? latest : 0;
    }

    private Silence.Process processState() {
        if (writer != null && senders.isEmpty()) {
            return writer.state();
        }
        return combine(senders.values().stream()
                .map(sender -> sender.check == null ? Silence.Process.PROCESS_UNKNOWN : sender.check.get())
                .toList());
    }

    /** The state of a service from those of its processes: one that could take requests outweighs those that cannot. */
    static Silence.Process combine(List<Silence.Process> states) {
        return Stream.of(
                        Silence.Process.PROCESS_RUNNING,
                        Silence.Process.PROCESS_UNKNOWN,
                        Silence.Process.PROCESS_FROZEN,
                        Silence.Process.PROCESS_EXITED)
                .filter(states::contains)
                .findFirst()
                .orElse(Silence.Process.PROCESS_UNKNOWN);
    }
}
