package io.gossamer.network.probe.pace;

import io.gossamer.network.probe.trial.Answer;
import io.gossamer.network.probe.trial.Search;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Probes one link more often after a loss, to answer two questions with the same packets.
 *
 * <pre>
 *  question      pace                  until                                   then none
 *  is it down?   {@link #EACH_NANOS}   a reply, or {@link #PROBES_MAX} lost    for {@link #REST_NANOS}, if all were lost
 *  is it lossy?  set by the owner      the {@link LossTest} ends               until {@link #CALM_NANOS} pass without loss, unless healthy
 * </pre>
 *
 * Pure; for one thread.
 */
final class BoostSearch implements Search {
    static final long EACH_NANOS = 200_000_000L;

    /** Four seconds of them: by then the link's own probes have said it. */
    static final int PROBES_MAX = 20;

    /** A link that is neither silent nor well is none that asking often would help. */
    static final long REST_NANOS = 10_000_000_000L;

    /** Lasting loss is tested once. After that the regular probes have the evidence. */
    static final long CALM_NANOS = 60_000_000_000L;

    /** What {@link #next} returns: the question that a probe is sent for. */
    static final int FOR_SILENCE = 0;

    static final int FOR_LOSS = 1;

    /** A tick that comes this much early still sends, or every other one would be missed. */
    private static final long SLACK_NANOS = 20_000_000L;

    /** When each was sent; as many as are sent within a timeout at most. */
    private final Map<Integer, Long> waiting = new LinkedHashMap<>();

    private boolean inDoubt;
    private boolean busy;
    private long timeoutNanos;
    private long restUntilNanos;
    private boolean rests;
    private boolean hasSent;
    private long sentNanos;
    private int askedInDoubt;
    private int answered;
    private int late;
    private int flow;

    private Optional<LossTest> test = Optional.empty();
    private long testEachNanos = EACH_NANOS;
    private boolean tested;
    private long lossNanos;

    /** What became of the probes since it was last asked for. */
    record Outcome(int answered, int lost, int late) {
        boolean isNone() {
            return answered == 0 && lost == 0 && late == 0;
        }
    }

    /** Asks whether the link is down, unless that goes on already or must rest. @param timeoutNanos after which one is lost */
    void want(long nowNanos, long timeoutNanos) {
        if (!inDoubt && (!rests || nowNanos - restUntilNanos >= 0)) {
            inDoubt = true;
            askedInDoubt = 0;
            rests = false;
            this.timeoutNanos = timeoutNanos;
        }
    }

    /** A regular probe was lost. Begins a loss test, unless this loss has had one. */
    void lost(long nowNanos, long timeoutNanos) {
        tested &= nowNanos - lossNanos < CALM_NANOS;
        lossNanos = nowNanos;
        if (!tested && test.isEmpty()) {
            test = Optional.of(new LossTest(timeoutNanos));
            this.timeoutNanos = timeoutNanos;
        }
    }

    boolean isTesting() {
        return test.isPresent();
    }

    void paceTest(long eachNanos) {
        testEachNanos = eachNanos;
    }

    @Override
    public boolean isBusy() {
        return busy;
    }

    @Override
    public boolean isDue(long nowNanos) {
        return !busy && (inDoubt || isTesting());
    }

    @Override
    public void begin() {
        busy = true;
        hasSent = false;
        answered = 0;
        late = 0;
        waiting.clear();
    }

    @Override
    public OptionalInt next(long nowNanos) {
        boolean wanted = inDoubt
                ? askedInDoubt < PROBES_MAX
                : test.filter(LossTest::wantsProbe).isPresent();
        boolean due = !hasSent || nowNanos - sentNanos >= (inDoubt ? EACH_NANOS : testEachNanos - SLACK_NANOS);
        return busy && wanted && due ? OptionalInt.of(inDoubt ? FOR_SILENCE : FOR_LOSS) : OptionalInt.empty();
    }

    /** All source ports in turn, so that every equal-cost path is sampled. */
    @Override
    public OptionalInt flow() {
        return OptionalInt.of(flow);
    }

    @Override
    public void sent(long nowNanos, int number, boolean taken) {
        askedInDoubt += inDoubt ? 1 : 0;
        hasSent = true;
        sentNanos = nowNanos;
        if (taken) {
            waiting.put(number, nowNanos);
            flow = (flow + 1) % FLOWS;
        }
        test.ifPresent(running -> running.sent(nowNanos, number, taken));
    }

    @Override
    public void answered(int number, Answer answer) {
        if (waiting.remove(number) != null) {
            answered++;
        } else {
            late++;
        }
        test.ifPresent(running -> running.answered(number, answer.count()));
    }

    /** To be called after the answers that are there were handed over. */
    Outcome take(long nowNanos) {
        int lost = 0;
        for (Iterator<Long> each = waiting.values().iterator(); each.hasNext(); ) {
            if (nowNanos - each.next() >= timeoutNanos) {
                each.remove();
                lost++;
            }
        }
        Outcome outcome = new Outcome(answered, lost, late);
        answered = 0;
        late = 0;
        return outcome;
    }

    /** It is known whether the link is down. */
    void endDoubt() {
        inDoubt = false;
    }

    /** Advances the loss test, and ends the search if neither question is open. */
    void settle(long nowNanos, Consumer<BoostProbes.Settled> listener) {
        if (test.isPresent()) {
            LossTest.State state = test.get().settle(nowNanos, listener);
            if (state != LossTest.State.RUNNING) {
                test = Optional.empty();
                tested = state == LossTest.State.FINISHED;
            }
        }
        busy &= inDoubt || isTesting();
    }

    /** Has all been asked, and settled? */
    boolean isSpent() {
        return busy && inDoubt && askedInDoubt == PROBES_MAX && waiting.isEmpty();
    }

    /** What waits is forgotten. */
    void end() {
        inDoubt = false;
        test = Optional.empty();
        busy = false;
    }

    void rest(long nowNanos) {
        end();
        rests = true;
        restUntilNanos = nowNanos + REST_NANOS;
    }
}
