package io.gossamer.inventory;

import io.gossamer.proto.Database;
import io.gossamer.text.Escape;
import org.jspecify.annotations.NullMarked;

/** Describes what the sessions of a database do. */
@NullMarked
public final class Sessions {
    private static final int QUOTED_MAX = 100;

    private Sessions() {}

    /** What the holder of the database's lock does. It completes "the session has been". */
    public static String holderActivity(Database database) {
        Database.Session holder = database.getLock().getHolder();
        boolean postgres = new SocketPath(database.getSocket()).postgresPort().isPresent();
        return holder.getState() + (postgres ? " as process " : " as connection ") + holder.getId()
                + " of the user " + holder.getUser()
                + (holder.getStatement().isEmpty()
                        ? ""
                        : (holder.getState().startsWith("idle") ? " after " : " in ") + quote(holder.getStatement()));
    }

    public static String quote(String statement) {
        return '"' + Escape.truncate(statement, QUOTED_MAX) + '"';
    }
}
