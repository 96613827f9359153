package io.gossamer.host.programs;

import io.gossamer.topology.Product;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/**
 * Finds the application servers that have replaced all of their workers at once. That is how a reload looks if its log is not read, and
 * only root may read PHP-FPM's. For the scanning thread.
 */
final class WorkerRenewals {
    private static final long TOGETHER_TICKS = 2L * ProcessTable.TICKS_PER_SECOND;

    /** The old workers must have lived this long, and have ended within this time of the new ones' start. */
    private static final long SETTLED_TICKS = 60L * ProcessTable.TICKS_PER_SECOND;

    /** A pool that has emptied, or whose workers were short-lived, may renew itself by chance for this long, unless it settles. */
    private static final long CHURN_TICKS = 10 * SETTLED_TICKS;

    /**
     * @param oldestTicks the start of the oldest worker
     * @param churnsUntilTicks before this, a renewal proves nothing
     */
    private record Pool(long oldestTicks, long churnsUntilTicks) {}

    private Map<ProcessEntry, Pool> pools = Map.of();

    /** @param onRenewal is given the family and the start of its new workers. Ticks count from the boot. */
    void update(Collection<Family> families, long nowTicks, ObjLongConsumer<Family> onRenewal) {
        Map<ProcessEntry, Pool> current = new HashMap<>();
        for (Family family : families) {
            Pool before = pools.get(family.root());
            if (family.members().size() > 2 && runsApplication(family)) {
                current.put(
                        family.root(),
                        next(
                                family,
                                pools.getOrDefault(family.root(), new Pool(Long.MAX_VALUE, 0)),
                                nowTicks,
                                onRenewal));
            } else if (before != null) {
                current.put(family.root(), new Pool(before.oldestTicks(), nowTicks + CHURN_TICKS));
            }
        }
        pools = current;
    }

    private static Pool next(Family family, Pool before, long nowTicks, ObjLongConsumer<Family> onRenewal) {
        long[] starts = family.members().stream()
                .filter(member -> !member.equals(family.root()))
                .mapToLong(member -> member.startTicks)
                .sorted()
                .toArray();
        long laterTicks = starts[0] - before.oldestTicks();
        boolean renewed = laterTicks >= SETTLED_TICKS
                && starts[1] - starts[0] <= TOGETHER_TICKS
                && nowTicks - starts[0] <= SETTLED_TICKS;
        if (renewed && nowTicks >= before.churnsUntilTicks()) {
            onRenewal.accept(family, starts[0]);
        }
        boolean shortLived =
                !renewed && laterTicks > TOGETHER_TICKS && nowTicks - before.oldestTicks() < 2 * SETTLED_TICKS;
        boolean settled = nowTicks - starts[starts.length - 1] >= 2 * SETTLED_TICKS;
        return new Pool(starts[0], settled ? 0 : shortLived ? nowTicks + CHURN_TICKS : before.churnsUntilTicks());
    }

    private static boolean runsApplication(Family family) {
        return Product.isRuntime(family.command())
                || Product.ofProgram(family.command())
                        .filter(product -> product == Product.PHP || product.role() == Product.Role.WEB_SERVER)
                        .isPresent();
    }
}
