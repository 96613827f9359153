package io.gossamer.network.targets.spec;

import com.google.protobuf.ByteString;
import io.gossamer.proto.TargetReach;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TargetSummaryRecord;
import io.gossamer.text.Escape;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What one node's probes of one target come to: windows, and whether it answers. Two failures in a row make it fail, one answer
 * makes it answer. Times are arguments; one thread.
 */
public final class TargetTrack {
    static final int FAILURES_NEEDED = 2;
    /** Of a window's round trips: at the shortest period there are ten. */
    static final int SAMPLES_MAX = 64;

    private static final int WORDS_MAX = 200;
    /** Enough to judge a loss of 0.5%. */
    private static final int RECENT_MAX = 400;

    private final TargetRecord target;
    private final long[] rttNanos = new long[SAMPLES_MAX];
    /** A bit per failed probe, the newest lowest. */
    private BitSet recentLost = new BitSet();

    private int recentProbes;
    private OptionalLong lastRttNanos = OptionalLong.empty();
    private String silentResolver = "";
    private int sent;
    private int lost;
    private int answered;
    private int failuresInARow;
    private TargetReach reach = TargetReach.REACH_UNKNOWN;
    private long reachSinceUnixMillis;
    private String lastError = "";
    private String note = "";
    private Optional<Outcome> newest = Optional.empty();

    public TargetTrack(TargetRecord target) {
        this.target = target;
    }

    public TargetRecord target() {
        return target;
    }

    public TargetReach reach() {
        return reach;
    }

    /** Has the newest probe failed, and nothing is decided yet? Then the next one should come soon. */
    public boolean isInDoubt() {
        return failuresInARow > 0 && failuresInARow < FAILURES_NEEDED && reach != TargetReach.REACH_FAILS;
    }

    /** Is {@code true} when it changed whether the target answers. */
    public boolean take(Outcome outcome, long nowUnixMillis) {
        sent++;
        silentResolver = outcome.silentResolver();
        lastRttNanos = outcome.rttNanos();
        if (outcome.kind() != Outcome.Kind.UNKNOWN && silentResolver.isEmpty()) {
            remember(outcome.kind() == Outcome.Kind.FAILED);
        }
        String words = Escape.truncate(outcome.words(), WORDS_MAX);
        lastError = outcome.kind() == Outcome.Kind.ANSWERED ? "" : words;
        note = outcome.kind() == Outcome.Kind.ANSWERED ? words : "";
        switch (outcome.kind()) {
            case ANSWERED -> {
                failuresInARow = 0;
                if (answered < SAMPLES_MAX) {
                    rttNanos[answered++] = outcome.rttNanos().orElseThrow();
                }
                newest = Optional.of(outcome);
                return becomes(TargetReach.REACH_ANSWERS, nowUnixMillis);
            }
            case FAILED -> {
                lost++;
                failuresInARow++;
                if (outcome.certificate().isPresent()) {
                    newest = Optional.of(outcome);
                }
                return failuresInARow >= FAILURES_NEEDED && becomes(TargetReach.REACH_FAILS, nowUnixMillis);
            }
            default -> {
                sent--; // nothing was measured
                failuresInARow = 0;
                return becomes(TargetReach.REACH_UNKNOWN, nowUnixMillis);
            }
        }
    }

    private void remember(boolean failed) {
        BitSet shifted = new BitSet();
        recentLost.stream().filter(age -> age + 1 < RECENT_MAX).forEach(age -> shifted.set(age + 1));
        shifted.set(0, failed);
        recentLost = shifted;
        recentProbes = Math.min(RECENT_MAX, recentProbes + 1);
    }

    private boolean becomes(TargetReach next, long nowUnixMillis) {
        boolean changed = reach != next;
        if (changed || reachSinceUnixMillis == 0) {
            reach = next;
            reachSinceUnixMillis = nowUnixMillis;
        }
        return changed;
    }

    /** The window as it stands. */
    public TargetSummaryRecord summary(long windowStartUnixMillis, long nowUnixMillis, boolean selfImpaired) {
        TargetSummaryRecord.Builder summary = TargetSummaryRecord.newBuilder()
                .setTarget(target.getName())
                .setTargetStateNanos(target.getAt().getStateNanos())
                .setWindowStartUnixMillis(windowStartUnixMillis)
                .setWindowMillis((int) Math.max(0, Math.min(60_000, nowUnixMillis - windowStartUnixMillis)))
                .setSent(sent)
                .setLost(lost)
                .setReach(reach)
                .setReachSinceUnixMillis(reachSinceUnixMillis)
                .setLastError(lastError)
                .setNote(note)
                .setSilentResolver(silentResolver)
                .setRecentProbes(recentProbes)
                .setRecentLost(ByteString.copyFrom(recentLost.toByteArray()))
                .setSelfImpaired(selfImpaired);
        if (answered > 0) {
            long[] sorted = Arrays.copyOf(rttNanos, answered);
            Arrays.sort(sorted);
            summary.setRttNanosMin(sorted[0])
                    .setRttNanosP50(sorted[(answered - 1) / 2])
                    .setRttNanosMax(sorted[answered - 1]);
        } else {
            lastRttNanos.ifPresent(summary::setRttNanosLast);
        }
        newest.ifPresent(outcome -> {
            summary.putAllPhaseNanos(outcome.phaseNanos());
            outcome.certificate()
                    .ifPresent(certificate -> summary.setCertificateEndsUnixMillis(
                                    Math.max(0, certificate.endsUnixMillis()))
                            .setCertificateStartsUnixMillis(Math.max(0, certificate.startsUnixMillis()))
                            .setCertificateSubject(certificate.subject()));
        });
        return summary.build();
    }

    /** The next window begins. */
    public void close() {
        sent = 0;
        lost = 0;
        answered = 0;
    }
}
