package io.gossamer.host.databases;

import io.gossamer.text.Escape;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the values of an SQL statement with {@code ?}, and drops its comments. The statement may be cut off anywhere. Where its reading
 * depends on a setting of the session, the rest is left out.
 */
final class StatementShape {
    static final int LENGTH_MAX = 300;

    /** Bounds the work for a bulk insert. */
    static final int READ_MAX = 2_000;

    private static final String LETTER = "A-Za-z_\\x{80}-\\x{10ffff}";
    private static final Pattern WORD = Pattern.compile("[" + LETTER + "][" + LETTER + "\\d$]*+");
    private static final Pattern NUMBER = Pattern.compile("[$.]?\\d(?:[eE][+-]|[" + LETTER + "\\d.])*+");
    private static final Pattern DOLLAR_TAG = Pattern.compile("\\$(?:[" + LETTER + "][" + LETTER + "\\d]*+)?\\$");
    private static final Pattern STRING_PREFIX = Pattern.compile("(?i)(?:[ebnx]|u&|_\\w++)(?=')");
    private static final Pattern POSTGRES_COMMENT = Pattern.compile("--[^\\r\\n]*+");
    private static final Pattern MYSQL_COMMENT = Pattern.compile("(?:#|--(?![^\\x00-\\x20\\x7f]))[^\\n]*+");

    /** MySQL parses the strings in these comments, or skips them, by its version. */
    private static final Pattern PARSED_COMMENT = Pattern.compile("(?s)/\\*(?:M?!|\\+).*?['\"`]");

    /** Generated names, such as those of savepoints and of a tenant's tables, would each be another statement. */
    private static final Pattern SERIAL = Pattern.compile("\\d{3,}");

    private static final String VALUE = "(?:-?\\?|(?i:NULL|DEFAULT)\\b)";
    private static final Pattern VALUES = Pattern.compile(VALUE + "(?: ?, ?" + VALUE + ")++");
    private static final Pattern ROWS = Pattern.compile("\\(\\?\\)(?: ?, ?\\(\\?\\))++");

    /** What remains of the next value or row where a list is cut off. */
    private static final Pattern CUT_LIST = Pattern.compile("(?<=\\?|\\?\\)) ?,(?: ?\\(\\??,?)? ?$");

    private final String sql;
    private final boolean postgres;
    private final StringBuilder shape = new StringBuilder();
    private int at;

    private StatementShape(String sql, boolean postgres) {
        this.sql = sql.substring(0, Math.min(sql.length(), READ_MAX));
        this.postgres = postgres;
    }

    static String of(String sql, Dialect dialect) {
        StatementShape reader = new StatementShape(sql, dialect.equals(Dialect.POSTGRESQL));
        while (reader.at < reader.sql.length()) {
            reader.readToken();
        }
        String text = reader.shape.toString().replaceAll("\\s+", " ").strip();
        text = ROWS.matcher(VALUES.matcher(text).replaceAll("?")).replaceAll("(?)");
        return Escape.truncate(Escape.line(CUT_LIST.matcher(text).replaceFirst("")), LENGTH_MAX);
    }

    private void readToken() {
        int start = at;
        char c = sql.charAt(at);
        if (skip(postgres ? POSTGRES_COMMENT : MYSQL_COMMENT)) {
            shape.append(' ');
        } else if (sql.startsWith("/*", at)) {
            skipComment();
        } else if (skip(STRING_PREFIX) || c == '\'' || (c == '"' && !postgres)) {
            skipString(postgres && (c == 'E' || c == 'e'));
        } else if (c == (postgres ? '"' : '`')) {
            skipPast(at + 1, String.valueOf(c));
            appendName(start);
        } else if (skip(DOLLAR_TAG)) {
            shape.append('?');
            if (postgres) {
                skipPast(at, sql.substring(start, at));
            } else {
                leaveOutRest(); // a name in MariaDB, and a quote in newer MySQL
            }
        } else if (skip(NUMBER)) {
            shape.append('?');
        } else if (skip(WORD)) {
            appendName(start);
        } else {
            shape.append(c);
            at++;
        }
    }

    private void appendName(int start) {
        String name = sql.substring(start, at);
        boolean value = name.equalsIgnoreCase("true") || name.equalsIgnoreCase("false");
        shape.append(value ? "?" : SERIAL.matcher(name).replaceAll("?"));
    }

    /** @param escapes whether a backslash is known to escape. Otherwise that is up to the session. */
    private void skipString(boolean escapes) {
        char quote = sql.charAt(at++);
        shape.append('?');
        while (at < sql.length()) {
            char c = sql.charAt(at++);
            boolean quoteFollows = at < sql.length() && sql.charAt(at) == quote;
            if (c == '\\' && quoteFollows && !escapes) {
                leaveOutRest();
            } else if (c == '\\' || (c == quote && quoteFollows)) {
                at++;
            } else if (c == quote) {
                return;
            }
        }
    }

    /** Only PostgreSQL's comments nest. */
    private void skipComment() {
        int start = at;
        int depth = 0;
        do {
            int step = sql.startsWith("*/", at) ? -1 : sql.startsWith("/*", at) && (postgres || depth == 0) ? 1 : 0;
            depth += step;
            at += step == 0 ? 1 : 2;
        } while (depth > 0 && at < sql.length());
        shape.append(' ');
        if (!postgres && PARSED_COMMENT.matcher(sql).region(start, at).lookingAt()) {
            leaveOutRest();
        }
    }

    private void skipPast(int from, String end) {
        int found = sql.indexOf(end, from);
        at = found < 0 ? sql.length() : found + end.length();
    }

    private boolean skip(Pattern token) {
        Matcher found = token.matcher(sql).region(at, sql.length());
        if (!found.lookingAt()) {
            return false;
        }
        at = found.end();
        return true;
    }

    private void leaveOutRest() {
        shape.append(" …");
        at = sql.length();
    }
}
