package io.gossamer.control;

import io.gossamer.proto.StateMoment;
import io.gossamer.proto.TargetChanges;
import io.gossamer.proto.TargetRecord;
import java.util.List;
import java.util.TreeMap;

/** Which targets outside the mesh are probed, by name. Deterministic; one thread. */
final class TargetBook {
    /** Of one target, in bytes. */
    static final int RECORD_BYTES_MAX = TargetLimits.BASIC_BYTES_MAX;

    private final ControlLimits limits;
    private final Counts counts;
    private final Runnable onSecretDropped;
    private final TreeMap<String, TargetRecord> targets = new TreeMap<>();
    private boolean usesChanges;
    private boolean many;

    TargetBook(ControlLimits limits, Counts counts, Runnable onSecretDropped) {
        this.limits = limits;
        this.counts = counts;
        this.onSecretDropped = onSecretDropped;
    }

    /** A copy, by name. */
    TreeMap<String, TargetRecord> byName() {
        return new TreeMap<>(targets);
    }

    boolean has(TargetRecord target) {
        return target.equals(targets.get(target.getName()));
    }

    void restore(List<TargetRecord> records, boolean usedChanges) {
        usesChanges = usedChanges;
        targets.clear();
        records.forEach(target -> targets.put(target.getName(), target));
    }

    void add(TargetRecord target, StateMoment now) {
        if (isMalformed(target, RECORD_BYTES_MAX)) {
            counts.add("target_malformed");
        } else if (targets.containsKey(target.getName())) {
            counts.add("target_repeated");
        } else if (isFull()) {
            counts.add("targets_full");
        } else {
            targets.put(target.getName(), target.toBuilder().setAt(now).build());
        }
    }

    void remove(String name) {
        TargetRecord removed = targets.remove(name);
        if (removed == null) {
            counts.add("target_unknown");
        } else {
            dropped(removed);
        }
    }

    private void dropped(TargetRecord target) {
        if (!target.getFullUrl().isEmpty()) {
            onSecretDropped.run();
        }
    }

    void change(TargetChanges changes, StateMoment now) {
        usesChanges = true;
        changes.getRemoveList().forEach(this::remove);
        int bytes = targets.values().stream().mapToInt(TargetLimits::bytes).sum();
        for (TargetRecord target : changes.getPutList()) {
            TargetRecord old = targets.get(target.getName());
            int growth = TargetLimits.bytes(target) - (old == null ? 0 : TargetLimits.bytes(old));
            if (isMalformed(target, TargetLimits.EXTENDED_BYTES_MAX)) {
                counts.add("target_malformed");
            } else if (old != null && changes.getCreateOnly()) {
                counts.add("target_repeated");
            } else if ((old == null && isFull())
                    || (growth > 0
                            && bytes + growth
                                    > (many ? TargetLimits.MANY_TOTAL_BYTES_MAX : TargetLimits.TOTAL_BYTES_MAX))) {
                counts.add("targets_full");
            } else {
                bytes += growth;
                if (old != null) {
                    dropped(old);
                }
                targets.put(
                        target.getName(),
                        target.toBuilder()
                                .setAt(old == null ? now : old.getAt())
                                .build());
            }
        }
    }

    /** Sets whether the larger {@link TargetLimits} apply. */
    void allowMany(boolean allowed) {
        many = allowed;
    }

    boolean allowsMany() {
        return many;
    }

    private boolean isFull() {
        return targets.size() >= (many ? TargetLimits.MANY_TARGETS_MAX : limits.targetsMax());
    }

    boolean usesChanges() {
        return usesChanges;
    }

    private static boolean isMalformed(TargetRecord target, int bytesMax) {
        return target.getName().isEmpty()
                || target.getUrl().isEmpty()
                || target.getEveryNanos() <= 0
                || target.getTimeoutNanos() <= 0
                || target.getSerializedSize() > bytesMax;
    }
}
