package io.gossamer.network.probe.pace;

/** Lets through so many a second on average, and a burst at once. */
public final class TokenBucket {
    private double perNano;
    private double burst;
    private double tokens;
    private long filledNanos;

    public TokenBucket(double perSecond, double burst, long nowNanos) {
        this.perNano = perSecond / 1e9;
        this.burst = burst;
        this.tokens = burst;
        this.filledNanos = nowNanos;
    }

    /** Changes the limits without refilling the bucket. */
    void resize(double perSecond, double burst) {
        this.perNano = perSecond / 1e9;
        this.burst = burst;
    }

    public boolean tryTake(long nowNanos) {
        return tryTake(nowNanos, 0);
    }

    /** Takes one only if {@code reserve} are left afterwards. */
    boolean tryTake(long nowNanos, double reserve) {
        tokens = Math.min(burst, tokens + (nowNanos - filledNanos) * perNano);
        filledNanos = nowNanos;
        if (tokens < 1 + reserve) {
            return false;
        }
        tokens -= 1;
        return true;
    }
}
