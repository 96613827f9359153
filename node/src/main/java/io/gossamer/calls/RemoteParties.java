package io.gossamer.calls;

import io.gossamer.proto.CallParty;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the leader has said of addresses on other hosts. For one thread. */
final class RemoteParties {
    static final int QUESTIONS_MAX = 1_000;

    private static final int ENTRIES_MAX = 8_192;

    /** A new pod or server is unknown at first, so an address is asked for soon again, and then less and less often. */
    private static final long FIRST_RETRY_MILLIS = 6_000;

    private static final long REFRESH_MILLIS = Duration.ofMinutes(2).toMillis();

    /** What a lost host or a deleted pod had is still theirs for this long. */
    private static final long REMEMBERED_MILLIS = Duration.ofHours(1).toMillis();

    private static final class Entry {
        CallParty party = CallParty.getDefaultInstance();
        long confirmedMillis;
        long askedMillis;
        long retryMillis;
        boolean used = true;
    }

    /** By a party that has only an address, and a server's port. The least recently used comes first. */
    private final Map<CallParty, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    /** It is outside the mesh until the leader says otherwise. The port of a client is 0. */
    CallParty find(String address, int port) {
        Entry entry = entries.computeIfAbsent(
                CallParty.newBuilder().setAddress(address).setPort(port).build(), first -> new Entry());
        entry.used = true;
        if (entries.size() > ENTRIES_MAX) {
            entries.remove(entries.keySet().iterator().next());
        }
        return entry.party;
    }

    /** Those that were needed since they were last asked for, and are due. They count as asked for. */
    List<CallParty> takeQuestions(long nowMillis) {
        List<Map.Entry<CallParty, Entry>> due = entries.entrySet().stream()
                .filter(each -> each.getValue().used
                        && Math.abs(nowMillis - each.getValue().askedMillis) >= each.getValue().retryMillis)
                .limit(QUESTIONS_MAX)
                .toList();
        for (Map.Entry<CallParty, Entry> each : due) {
            Entry entry = each.getValue();
            entry.used = false;
            entry.askedMillis = nowMillis;
            entry.retryMillis = Math.max(FIRST_RETRY_MILLIS, Math.min(REFRESH_MILLIS, entry.retryMillis * 3 / 2));
        }
        return due.stream().map(Map.Entry::getKey).toList();
    }

    void addAnswer(CallParty question, CallParty answer, long nowMillis) {
        Entry entry = entries.get(question);
        if (entry == null) {
            return;
        }
        if (answer.getKindValue() >= entry.party.getKindValue()
                || nowMillis - entry.confirmedMillis > REMEMBERED_MILLIS) {
            entry.party = answer;
            entry.confirmedMillis = nowMillis;
        } else if (answer.getNode().equals(entry.party.getNode())) {
            entry.party =
                    entry.party.toBuilder().setObserved(answer.getObserved()).build();
        }
    }
}
