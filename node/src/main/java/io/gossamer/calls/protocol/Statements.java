package io.gossamer.calls.protocol;

/** Reads the verbs of SQL statements, and remembers those of a connection's latest prepared ones. */
final class Statements {
    /** WITH and EXECUTE are left out, because the reply says better what they did. */
    private static final Words VERBS = new Words("""
            SELECT INSERT UPDATE DELETE MERGE REPLACE BEGIN START COMMIT ROLLBACK SAVEPOINT RELEASE SET RESET SHOW CALL DO COPY LOAD
            CREATE ALTER DROP TRUNCATE RENAME GRANT REVOKE LOCK UNLOCK VACUUM ANALYZE OPTIMIZE REINDEX REFRESH EXPLAIN DESCRIBE
            DECLARE FETCH CLOSE PREPARE DEALLOCATE DISCARD LISTEN UNLISTEN NOTIFY USE FLUSH KILL""");

    /** A power of two. */
    private static final int PREPARED_MAX = 32;

    private int[] ids = {};
    private String[] verbs = {};

    /** The verb after any comments and brackets, or empty. */
    static String verb(Segment data, int start) {
        int at = start;
        while (at < data.captured()) {
            int c = data.u8(at);
            if (c == ' ' || c == '(' || (c >= '\t' && c <= '\r')) {
                at++;
            } else if (data.has(at, "--") || c == '#') {
                at = data.find('\n', at);
            } else if (data.has(at, "/*")) {
                int end = data.find("*/", at + 2, data.captured());
                at = end < 0 ? data.captured() : end + 2;
            } else {
                return VERBS.at(data, at);
            }
        }
        return "";
    }

    /** PostgreSQL's unnamed statement, whose id is 0, changes all the time and displaces no other. */
    private static int slot(int id) {
        return id == 0 ? PREPARED_MAX : id & (PREPARED_MAX - 1);
    }

    void prepare(int id, String verb) {
        if (ids.length == 0) {
            ids = new int[PREPARED_MAX + 1];
            verbs = new String[PREPARED_MAX + 1];
        }
        ids[slot(id)] = id;
        verbs[slot(id)] = verb;
    }

    /** Empty if the statement is not known. */
    String verbOf(int id) {
        int slot = slot(id);
        return ids.length > 0 && ids[slot] == id && verbs[slot] != null ? verbs[slot] : "";
    }
}
