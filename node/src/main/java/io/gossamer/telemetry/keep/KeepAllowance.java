package io.gossamer.telemetry.keep;

import java.util.HashMap;
import java.util.Map;

/**
 * How many traces may be kept for one reason. When the allowance is spent, a service that has used little of it may borrow from the next
 * minute, so a flood from one service does not stop the others' failures from being kept. Not thread-safe.
 */
final class KeepAllowance {
    private static final int QUIET_SHARE = 10;
    private static final int SERVICES_MAX = 10_000;

    private final Map<String, Double> spentByService = new HashMap<>();
    private double spent;
    private long refilledMillis;

    /** Returns how many of the wanted traces are allowed. */
    int take(String service, int wanted, int perMinute, long nowMillis) {
        if (nowMillis != refilledMillis) {
            double refill = Math.abs(nowMillis - refilledMillis) * (double) perMinute / 60_000;
            refilledMillis = nowMillis;
            spent = Math.max(0, spent - refill);
            spentByService.replaceAll((name, own) -> own - refill / QUIET_SHARE);
            spentByService.values().removeIf(own -> own <= 0);
        }
        double own = spentByService.getOrDefault(service, 0.0);
        double borrowable = Math.min((double) perMinute / QUIET_SHARE - own, 2.0 * perMinute - spent);
        int allowed = (int) Math.max(0, Math.min(wanted, Math.max(perMinute - spent, borrowable)));
        spent += allowed;
        if (allowed > 0 && (own > 0 || spentByService.size() < SERVICES_MAX)) {
            spentByService.put(service, Math.min(2.0 * perMinute / QUIET_SHARE, own + allowed));
        }
        return allowed;
    }
}
