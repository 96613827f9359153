package io.gossamer.text;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * One form in which a credential appears in text. Its pattern is tried only where one of its words is followed by one of its followers.
 *
 * @param words of at least two characters; case is ignored
 * @param pattern whose group 1 is the secret. A failing attempt must stop before the next one would begin, or be bounded.
 */
@NullMarked
record CredentialRule(List<String> words, String followers, Anchor anchor, Pattern pattern) {
    /** Finds where the pattern must match, given the place of a word. */
    interface Anchor {
        /** Returns {@link #NOWHERE} if what precedes the word rules a credential out. */
        int find(String text, int wordStart, int wordEnd);
    }

    static final int NOWHERE = -1;

    private static final String PASSWORDS = "password|passwd|passphrase";
    private static final String SECRETS = PASSWORDS + "|secret|"
            + "api|auth|access|account|secret|private".replaceAll("\\w+", "$0key|$0-key|$0_key|$0.key");
    static final String ALL_SECRETS = SECRETS + "|token|credential|credentials|authorization|cookie";

    private static final String SESSIONS = "jsessionid|phpsessid|asp.net_sessionid";

    static final Pattern PASSWORD_NAME = Pattern.compile("(?i)(?:" + PASSWORDS + ")$");
    static final Pattern SECRET_NAME = Pattern.compile("(?i)(?:" + ALL_SECRETS.replace(".", "\\.") + ")$");

    /** Not a placeholder of a prepared statement or a template. */
    private static final String VALUE = "((?!(?:\\?|\\$\\d++|%[sdv]|%\\(\\w++\\)s|[$#]?\\{[\\w.]*+})(?![^\\s,;)\"']))"
            + "(?:(?<=\")(?:[^\"\\\\]++|\\\\.)++|(?<=')[^']++|[^\\s&;\"']++))";

    private static final String ASSIGNED = " ?+[\"']?+" + VALUE;
    private static final String ENCODED_VALUE = "(?i)%(?:25)?3d((?:[^\\s&;\"'%]++|%(?!(?:25)?(?:26|3b)))++)";
    private static final String TAG_END = "(?: [^<>]{0,512}+(?<!/))?>";
    static final String AUTH_ARGUMENTS = " (?:[^\\s]++ )?(?!\\?\\s*+$)(\"[^\"\\r\\n]++\"|\\S++) *+$";

    /** From the word curl to its user, also behind other short options or in a printed list of arguments. */
    private static final String CURL_USER =
            "(?:(?!curl).){0,1024}?[ '\"](?:-[sSfkLvi]{0,6}+u|--user(?!-))(?:['\"], ?+|[ =])?+";

    /** In a URL, these name a secret too. Elsewhere they mostly do not. */
    private static final String URL_SECRETS =
            "key|auth|jwt|otp|pass|pw|sid|session|sessionid|session_id|ticket|oobcode|token_hash|"
                    + "activation|reset|login|license|client|app|subscription"
                            .replaceAll("\\w+", "$0key|$0-key|$0_key");

    /** A token may follow these in a path. It is not just small letters and hyphens, as a page's name is. */
    private static final String RESET_PATHS = "/reset|%2freset|/passwords|password-reset|"
            + "reset|forgot".replaceAll("\\w+", "$0-password|$0_password|$0password");

    /** Also as HTML, Go's JSON and another URL escape them. */
    private static final List<String> PARAMETER_SEPARATORS =
            List.of("?", "&", "&amp;", "\\u0026", "%26", "%3f", "%2526", "%253f");

    private static final Pattern SECRET_COLUMN = Pattern.compile("(?i)(?:" + ALL_SECRETS
            + "|pwd|(?<![a-z])pass|activation_key)(?:_?(?:hash|digest))?+[\"`\\]\\\\]*+\\s*+[,)]");

    private static final String SQL_STRING = "'(?:[^'\\\\]++|\\\\.|'')*+'?";
    private static final String SQL_PLACEHOLDER =
            "\\s*+(?:\\?|[$:@]\\w++|%(?:\\(\\w++\\))?s|default|null|true|false|\\d|\\w++\\(\\)|current_\\w++)(?:::\\w++)?+\\s*+";

    /** What is between the outer parentheses of one or more rows. The text may have been cut short. */
    private static final String SQL_ROWS = "((?:" + SQL_STRING + "|[^'()]++|\\)\\s*+,\\s*+\\(|\\((?:" + SQL_STRING
            + "|[^'()]++|\\([^()]*+\\))*+\\)?)++)";

    private static final String SQL_PLACEHOLDERS = "(?:" + SQL_PLACEHOLDER + ",)*+" + SQL_PLACEHOLDER + "\\)";

    private static final int COLUMNS_LENGTH_MAX = 4_096;
    private static final int NAME_LENGTH_MAX = 64;
    private static final int PASSWORD_LENGTH_MAX = 256;
    private static final int COMMAND_LENGTH_MAX = 1_024;

    private static final Anchor AT_WORD = (text, start, end) -> start;
    private static final Anchor AFTER_WORD = (text, start, end) -> end;

    static final List<CredentialRule> ALL = List.of(
            // Redis and SQL.
            of("auth", " ", AT_WORD, "(?m)(?:^|(?<=: ))AUTH" + AUTH_ARGUMENTS),
            of(
                    "hello|config set",
                    " ",
                    AT_WORD,
                    "(?i)\\b(?:hello \\d auth \\S++|config set (?:requirepass|masterauth)) " + VALUE),
            of(
                    "password|identified",
                    " (",
                    AT_WORD,
                    "(?i)(?<!['\\w])(?:password(?: |\\(| \\()|identified (?:with \\w++ )?(?:by|as) )[EN]?+'((?:[^'\\\\]++|\\\\.|'')++)'(?!\\w)"),
            of("identified", " ", AT_WORD, "\\bIDENTIFIED BY \"?+(?!PASSWORD |RANDOM |[:@])" + VALUE),
            // All values of a row that has a secret, because some frameworks print them without quotation marks.
            of(
                    "values|values ",
                    "(\n",
                    CredentialRule::afterSecretColumn,
                    "(?is)\\s*+\\((?:" + SQL_PLACEHOLDERS + "[^\\[\\]()]{0,256}+]\\s\\[parameters: \\[?+[({]|(?!"
                            + SQL_PLACEHOLDERS + "))" + SQL_ROWS),
            of(
                    "select|(select",
                    " \n",
                    CredentialRule::afterSecretColumn,
                    "(?i)(?:(?!select)[^';]){0,512}+(" + SQL_STRING + "(?:[^';]{0,256}+" + SQL_STRING + ")*+)"),
            // The values that PostgreSQL logs for a prepared statement, without their columns' names.
            of(
                    "parameters:|portal parameter",
                    " ",
                    AFTER_WORD,
                    " \\$\\d++ = ((?:" + SQL_STRING + "|NULL)(?:, \\$\\d++ = (?:" + SQL_STRING + "|NULL))*+)"),
            // Laravel quotes no value, so only the end of its message shows where the row ends.
            of(
                    "values ",
                    "(",
                    CredentialRule::afterLaravelsColumns,
                    "\\((?!" + SQL_PLACEHOLDERS + ")([^\\r\\n]{1,1024})\\)\\)"),
            of(ALL_SECRETS, "`\"", AFTER_WORD, ". = ((?![?:@%`'\"]|[EN]'|\\$\\d++(?!\\w))[^\\s,]++)"),
            of(ALL_SECRETS, " =`\"", AFTER_WORD, "[`\"]?+ ?= ?[EN]?+'((?:[^'\\\\]++|\\\\.|'')++)"),
            // The values that TypeORM and Rails print after a prepared statement.
            of(
                    "values|values ",
                    "(",
                    CredentialRule::afterSecretColumn,
                    "(?i)(?:(?!values).){0,1024}? -- PARAMETERS: \\[((?:[^\\]\"\\r\\n]++|\"(?:[^\"\\\\]++|\\\\.)*+\"?)++)"),
            of(
                    ALL_SECRETS + "|password_digest|password_hash",
                    "\"",
                    CredentialRule::afterBoundName,
                    "\", \"((?:[^\"\\\\]++|\\\\.)++)"),
            // How PostgreSQL and MySQL describe a row that they refuse. The first does not name its columns.
            of("failing row contains ", "(", AFTER_WORD, "\\(((?:[^)\\r\\n]++|\\)(?!\\.(?:[\\s\"\\\\]|$)))++)"),
            of(ALL_SECRETS, ")", AFTER_WORD, "\\)=\\(((?:[^)\\r\\n]++|\\)(?! (?:already|is) ))++)"),
            of(
                    "duplicate entry ",
                    "'",
                    AFTER_WORD,
                    "(?i)'([^']{1,256}+)' for key '[\\w.]{0,128}?(?:" + ALL_SECRETS + ")"),
            // Command lines.
            of(SECRETS + "|token", " ", CredentialRule::afterOption, " (?!-)[\"']?+" + VALUE),
            of(
                    " -u| -su| --user| --proxy-user",
                    " =",
                    CredentialRule::afterCurlOption,
                    ".[\"']?+[^\\s:]{0,256}+:([^\\s\"']++)"),
            of("curl", " '\"", AFTER_WORD, CURL_USER + "[\"']?+[^\\s:]{0,256}+:([^\\s\"']++)"),
            of("curl", " '\"", AFTER_WORD, CURL_USER + "[\"'][^\\s:\"']{0,256}+:([^\\r\\n\"']{1,256}+)[\"']"),
            of(
                    "mysql|mysqldump|mysqladmin|mariadb|mariadb-dump",
                    " ",
                    AFTER_WORD,
                    "(?: (?:-[uhPD] [^\\s-]|-(?!p))\\S{0,128}+){0,12}+ -p[\"']?+" + VALUE),
            of("redis-cli", " ", AFTER_WORD, "(?: (?!-a )\\S{1,128}+){0,8}+ -a [\"']?+" + VALUE),
            of("sshpass|docker login", " ", AFTER_WORD, "(?: -u \\S{1,128}+)?+ -p ?+[\"']?+" + VALUE),
            // Webhooks whose path is the secret.
            of("hooks.slack.com/services|api.telegram.org", "/", AFTER_WORD, "/(?:bot\\d++:|\\w++/\\w++/)([\\w-]++)"),
            of("private key----", "-", AFTER_WORD, "-(?:\\s|\\\\n)*+([\\w+/=]{16}[\\w+/=\\s\\\\]*+)"),
            // Connection strings and URLs.
            of("%3a%2f%2", "f", AFTER_WORD, "(?i)f[\\w.-]{0,128}+%3a([\\w.~+%-]{1,128}?)%40"),
            of("@tcp|@tcp4|@tcp6|@unix", "(", CredentialRule::afterUser, "(\\S{1,256}?)@(?:tcp[46]?|unix)\\("),
            of("@/", "abcdefghijklmnopqrstuvwxyz0123456789_", CredentialRule::afterUser, "(\\S{1,256}?)@/\\w"),
            of("jdbc:oracle", ":", AFTER_WORD, ":\\w++:\\w++/([^@\\s]{1,256}+)@"),
            of(
                    ":/",
                    "/",
                    CredentialRule::beforeUserInfo,
                    "/([^/\\s:@]{0,256}+:[^/\\s?#\"]{1,1024}|(?<=https://)[\\w-]{20,256}+)@"),
            // A password with a character that should have been escaped, as opposed to a port or a drive before a path.
            of(
                    ":/",
                    "/",
                    CredentialRule::beforeColon,
                    "/((?![a-zA-Z]:/)[\\w.%+-]{0,256}+:(?!\\d{1,5}+[/?#,;])[^/?#\\s@\"]{0,256}+[/?#][^\\s@\"]{0,256}+)@(?!sha256:)"),
            // Links that sign in, or reset a password.
            of(URL_SECRETS, "=", CredentialRule::afterParameter, "=([^\\s&;\"'#\\\\]++)"),
            of("code", "=", CredentialRule::afterParameter, "=([\\w.~%/+-]{16,}+)"),
            of(URL_SECRETS, "%", CredentialRule::afterParameter, ENCODED_VALUE),
            of(
                    RESET_PATHS,
                    "/%",
                    AFTER_WORD,
                    "(?:/|%2[fF])(?:\\w{1,19}+(?:/|%2[fF])){0,2}+(?![a-z-]++(?![\\w-]))([\\w-]{20}[\\w=%-]*+)"),
            // Headers.
            of("authorization|cookie", ":", AFTER_WORD, ": ?+([^\\r\\n]++)"),
            of(
                    "bearer|basic",
                    " ",
                    AT_WORD,
                    "(?i)\\b(?:bearer|(?<=authorization=)basic) ((?!(?-i:[a-z]{1,15}+)(?![\\w~+/=-]))[\\w.~+/=-]{8,}+)"),
            // Assignments, JSON and YAML.
            of(ALL_SECRETS + "|pwd|_pass|signature|accesskeyid|?sig|&sig", " =", AFTER_WORD, " ?=" + ASSIGNED),
            of(ALL_SECRETS, "\"'", AFTER_WORD, ". ?(?::|=>)(?= ?[\"'])" + ASSIGNED),
            // Under other names, such as time_to_first_token, a number is no secret.
            of(
                    SECRETS + "|\"token|'token|access_token|auth_token",
                    "\"'\\",
                    AFTER_WORD,
                    "\\\\?[\"'] ?(?::|=>) ?(-?\\d[\\d.]*+)"),
            // An ampersand that begins no parameter is part of the password.
            of(PASSWORDS, "=", AFTER_WORD, "=([^\\s&;\"']{1,256}+(?:&[^\\s&;\"'=]{1,256}+(?![=;]))++)"),
            of(SECRETS, ":", AFTER_WORD, ":" + ASSIGNED),
            of("-token", ":", AFTER_WORD, ":" + ASSIGNED),
            of(SESSIONS, "=", AFTER_WORD, "=" + ASSIGNED),
            // A list of values, as Go writes headers in JSON.
            of(ALL_SECRETS, "\"'", AFTER_WORD, ". ?(?::|=>) ?\\[ ?[\"']((?:[^\"'\\\\]++|\\\\.|[\"'], ?[\"'])++)"),
            // A URL that is a parameter of another, encoded once or twice.
            of(ALL_SECRETS + "|" + SESSIONS + "|pwd|signature", "%", AFTER_WORD, ENCODED_VALUE),
            // Nested form fields, PHP's dumps, JSON as nginx escapes it, and a list of environment variables.
            of(ALL_SECRETS, "]%", AFTER_WORD, "(?:]|%5[dD])(?: =>|=)" + ASSIGNED),
            of(ALL_SECRETS, "\\", AFTER_WORD, "\\\\x22 ?: ?\\\\x22((?:[^\"\\\\]++|\\\\(?!x22))++)"),
            of(ALL_SECRETS, "\"", AFTER_WORD, "\", ?\"value\":(?= ?\")" + ASSIGNED),
            // JSON within a JSON string: the value ends at a quote that has one backslash.
            of(ALL_SECRETS, "\\", AFTER_WORD, "\\\\\" ?: ?\\\\\"((?:[^\"\\\\]++|\\\\\\\\\\\\.|\\\\[^\"])++)"),
            // XML. Adjacent CDATA sections are one value, and a truncated one has no end.
            of(ALL_SECRETS, " >", CredentialRule::afterTagName, TAG_END + "([^<]++)(?=</)"),
            of(
                    ALL_SECRETS,
                    " >",
                    CredentialRule::afterTagName,
                    "(?i)" + TAG_END + "\\s*+<!\\[CDATA\\[((?:[^\\]]++|\\](?!\\]>)|\\]\\]><!\\[CDATA\\[)++)"),
            // The mesh secret in the line that joins a host.
            of("printf %s", " ", AFTER_WORD, " ([^|\\n]{16,300}) \\| (?:sudo )?gossamer init"),
            // JSON web tokens.
            of("ey", "j", AT_WORD, "(?<![\\w-])(eyJ[\\w-]{8,}+\\.[\\w-]{8,}+\\.[\\w-]*+)"),
            // The mesh's own tokens and sessions, in hexadecimal or Base64. GStreamer's functions have no capitals.
            of("gsm|gsn|gss|gst|gsp", "_", AT_WORD, "(gs[mnstp]_(?=\\p{XDigit}{32}|[\\w-]{0,39}[A-Z])[\\w-]{32,}+)"));

    private static CredentialRule of(String words, String followers, Anchor anchor, String pattern) {
        return new CredentialRule(List.of(words.split("\\|")), followers, anchor, Pattern.compile(pattern));
    }

    private static int afterOption(String text, int start, int end) {
        return text.startsWith("--", nameStart(text, start)) ? end : NOWHERE;
    }

    /** For other programs, {@code -u a:b} names a user and a group. */
    private static int afterCurlOption(String text, int start, int end) {
        return text.substring(Math.max(0, start - COMMAND_LENGTH_MAX), start).contains("curl") ? end : NOWHERE;
    }

    /** Most URLs have no {@code @} before their path. */
    private static int beforeUserInfo(String text, int unusedStart, int end) {
        for (int at = end + 1; at < text.length() && text.charAt(at) != '/'; at++) {
            if (text.charAt(at) == '@') {
                return end;
            }
        }
        return NOWHERE;
    }

    /** Most URLs have no colon before their path, or a port. */
    private static int beforeColon(String text, int unusedStart, int end) {
        int at = end + 1;
        while (at < text.length() && text.charAt(at) > ' ' && text.charAt(at) != '/' && text.charAt(at) != ':') {
            at++;
        }
        if (!text.startsWith(":", at)) {
            return NOWHERE;
        }
        int digits = ++at;
        while (at < text.length() && Character.isDigit(text.charAt(at))) {
            at++;
        }
        return at > digits && at - digits <= 5 && (at == text.length() || text.charAt(at) == '/') ? NOWHERE : end;
    }

    /** A query that is a field of its own has nothing before its first parameter. */
    private static int afterParameter(String text, int start, int end) {
        if (start == 0) {
            return text.indexOf(' ') < 0 ? end : NOWHERE;
        }
        for (String separator : PARAMETER_SEPARATORS) {
            if (text.regionMatches(true, start - separator.length(), separator, 0, separator.length())) {
                return end;
            }
        }
        return NOWHERE;
    }

    /** After {@code (name, password) VALUES} or {@code SELECT}. */
    private static int afterSecretColumn(String text, int start, int end) {
        int close = start - 1;
        while (close > 0 && Character.isWhitespace(text.charAt(close))) {
            close--;
        }
        if (!text.startsWith(")", close)) {
            return NOWHERE;
        }
        int open = close - 1;
        while (open > 0 && close - open < COLUMNS_LENGTH_MAX && "()".indexOf(text.charAt(open)) < 0) {
            open--;
        }
        return SECRET_COLUMN.matcher(text).region(Math.max(0, open), close + 1).find() ? end : NOWHERE;
    }

    private static int afterLaravelsColumns(String text, int start, int end) {
        return afterSecretColumn(text, start, end) != NOWHERE
                        && text.substring(Math.max(0, start - COLUMNS_LENGTH_MAX), start)
                                .contains("SQL: insert ")
                ? end
                : NOWHERE;
    }

    /** In {@code [["name", "value"], ["name", "value"]]}. */
    private static int afterBoundName(String text, int start, int end) {
        int name = nameStart(text, start);
        return text.startsWith("[[\"", name - 3) || text.startsWith("], [\"", name - 5) ? end : NOWHERE;
    }

    private static int afterTagName(String text, int start, int end) {
        return text.startsWith("<", nameStart(text, start) - 1) ? end : NOWHERE;
    }

    /** The start of the password in {@code user:password@}, which may itself hold colons. */
    private static int afterUser(String text, int start, int unusedEnd) {
        int found = NOWHERE;
        for (int at = start - 1; at > 0 && start - at <= PASSWORD_LENGTH_MAX + 1 && text.charAt(at) > ' '; at--) {
            if (text.charAt(at) == ':' && isInName(text.charAt(at - 1)) && !text.startsWith("//", at + 1)) {
                found = at + 1;
            } else if (found != NOWHERE && (text.startsWith("@/", at) || text.startsWith(")/", at))) {
                // This ends an earlier connection string.
                break;
            }
        }
        return found;
    }

    private static int nameStart(String text, int from) {
        int start = from;
        while (start > 0 && from - start < NAME_LENGTH_MAX && isInName(text.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    private static boolean isInName(char c) {
        return Character.isLetterOrDigit(c) || "_:.-".indexOf(c) >= 0;
    }
}
