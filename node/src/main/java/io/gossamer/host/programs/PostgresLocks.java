package io.gossamer.host.programs;

import io.gossamer.proto.SocketSample;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the session for which PostgreSQL's others likely wait, from the titles of its processes. Any user may read those. The names of
 * users and databases in them are not kept. For the scanning thread.
 */
@NullMarked
final class PostgresLocks {
    static final int SESSIONS_MAX = 1_024;

    private static final String WAITING = " waiting";

    private static final Pattern TITLE = Pattern.compile(
            "postgres: .{1,200} (?:\\[local]|([\\p{XDigit}.:]{2,45})\\((\\d{1,5})\\)) ([A-Za-z][A-Za-z ()]{1,60})");

    /** @param sinceMillis when it was first seen with this activity */
    private record Session(String address, int port, String activity, long sinceMillis) {
        boolean waits() {
            return activity.endsWith(WAITING);
        }
    }

    private final ProcessTable table;
    private Map<ProcessEntry, Session> previous = Map.of();
    private Map<ProcessEntry, Session> current = new HashMap<>();

    PostgresLocks(ProcessTable table) {
        this.table = table;
    }

    /** Call it before each sample. */
    void nextSample() {
        previous = current;
        current = new HashMap<>();
    }

    /** The session that has been busy for longest without waiting, if others have waited in two samples. */
    Optional<SocketSample.Lock> read(Family server, long nowMillis) {
        Map<ProcessEntry, Session> sessions = new HashMap<>();
        server.members().stream()
                .limit(SESSIONS_MAX)
                .forEach(process -> session(process, nowMillis).ifPresent(session -> sessions.put(process, session)));
        current.putAll(sessions);
        long waiting = sessions.values().stream().filter(Session::waits).count();
        boolean waitedBefore =
                server.members().stream().map(previous::get).anyMatch(each -> each != null && each.waits());
        return sessions.values().stream()
                .filter(session -> waiting > 0 && waitedBefore && !session.waits() && session.sinceMillis() < nowMillis)
                .min(Comparator.comparingLong(Session::sinceMillis)
                        .thenComparing(session -> !session.activity().startsWith("idle"))
                        .thenComparingInt(Session::port))
                .map(holder -> SocketSample.Lock.newBuilder()
                        .setWaiting((int) waiting)
                        .setHolderAddress(holder.address())
                        .setHolderPort(holder.port())
                        .setActivity(holder.activity())
                        .setSinceMillis(holder.sinceMillis())
                        .build());
    }

    /** An idle session holds no lock on a table or a row, and neither does one whose transaction has failed. */
    private Optional<Session> session(ProcessEntry process, long nowMillis) {
        Matcher title = TITLE.matcher(table.title(process));
        if (!title.matches() || title.group(3).equals("idle") || title.group(3).endsWith("(aborted)")) {
            return Optional.empty();
        }
        Session before = previous.get(process);
        boolean local = title.group(1) == null;
        return Optional.of(
                before != null && before.activity().equals(title.group(3))
                        ? before
                        : new Session(
                                local ? "127.0.0.1" : title.group(1),
                                local ? 0 : Integer.parseInt(title.group(2)),
                                title.group(3),
                                nowMillis));
    }
}
