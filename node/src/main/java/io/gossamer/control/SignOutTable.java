package io.gossamer.control;

import io.gossamer.proto.SignOut;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Merges lists of ended sessions. Merging is idempotent, and a session stays ended until it would have expired. */
@NullMarked
public final class SignOutTable {
    /** About 35 bytes each. */
    public static final int RECORDS_MAX = 5000;

    /** In place of a session's id: all sessions that the owner opened up to that record's time. */
    private static final long ALL = 0;

    private SignOutTable() {}

    public static boolean ends(SignOut record, long owner, long session, long openedUnixMillis) {
        return record.getOwner() == owner
                && (record.getSession() == ALL
                        ? openedUnixMillis <= record.getOpenedUnixMillis()
                        : record.getSession() == session);
    }

    /**
     * At the limit, the records of the owner who has most become one, so that nobody can push out the records of others. Only when
     * every owner has a single record is the first to expire dropped.
     */
    public static List<SignOut> merge(List<SignOut> before, List<SignOut> added, long nowUnixMillis) {
        Map<Long, List<SignOut>> byOwner = new TreeMap<>();
        Stream.concat(before.stream(), added.stream())
                .filter(record -> record.getExpiresUnixMillis() > nowUnixMillis)
                .distinct()
                .forEach(record -> byOwner.computeIfAbsent(record.getOwner(), owner -> new ArrayList<>())
                        .add(record));
        byOwner.replaceAll((owner, records) -> withoutCovered(records));
        int count = byOwner.values().stream().mapToInt(List::size).sum();
        while (count > RECORDS_MAX && count > byOwner.size()) {
            List<SignOut> most = Collections.max(byOwner.values(), Comparator.comparingInt(List::size));
            byOwner.put(most.get(0).getOwner(), List.of(covering(most)));
            count -= most.size() - 1;
        }
        return byOwner.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(SignOut::getExpiresUnixMillis).thenComparingLong(SignOut::getSession))
                .skip(Math.max(0, count - RECORDS_MAX))
                .toList();
    }

    private static List<SignOut> withoutCovered(List<SignOut> records) {
        long coveredUntil = records.stream()
                .filter(record -> record.getSession() == ALL)
                .mapToLong(SignOut::getOpenedUnixMillis)
                .max()
                .orElse(Long.MIN_VALUE);
        List<SignOut> covered = new ArrayList<>();
        List<SignOut> kept = new ArrayList<>();
        records.forEach(record -> (record.getOpenedUnixMillis() <= coveredUntil ? covered : kept).add(record));
        if (!covered.isEmpty()) {
            kept.add(covering(covered));
        }
        return kept;
    }

    /** One record that ends at least the sessions of these, which have one owner. */
    private static SignOut covering(List<SignOut> records) {
        SignOut.Builder all = records.get(0).toBuilder().setSession(ALL);
        for (SignOut record : records) {
            all.setOpenedUnixMillis(Math.max(all.getOpenedUnixMillis(), record.getOpenedUnixMillis()))
                    .setExpiresUnixMillis(Math.max(all.getExpiresUnixMillis(), record.getExpiresUnixMillis()));
        }
        return all.build();
    }
}
