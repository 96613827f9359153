package io.gossamer.swim;

/** A rate with a burst: what exceeds it is the caller's to drop and count. */
public final class TokenBucket {
    private double perNano;
    private double burst;
    private double tokens;
    private long refilledNanos;

    public TokenBucket(double perSecond, double burst, long nowNanos) {
        this.perNano = perSecond / 1e9;
        this.burst = burst;
        this.tokens = burst;
        this.refilledNanos = nowNanos;
    }

    /** Changes the limits without refilling the bucket. */
    public void resize(double perSecond, double burst) {
        this.perNano = perSecond / 1e9;
        this.burst = burst;
    }

    public boolean take(long nowNanos, double amount) {
        tokens = Math.min(burst, tokens + Math.max(0, nowNanos - refilledNanos) * perNano);
        refilledNanos = nowNanos;
        if (tokens < amount) {
            return false;
        }
        tokens -= amount;
        return true;
    }

    /** What was taken for nothing. */
    void giveBack(double amount) {
        tokens = Math.min(burst, tokens + amount);
    }

    /** Would a fresh one say the same from now on? */
    boolean isFull(long nowNanos) {
        return tokens + Math.max(0, nowNanos - refilledNanos) * perNano >= burst;
    }

    public double available(long nowNanos) {
        take(nowNanos, 0);
        return tokens;
    }
}
