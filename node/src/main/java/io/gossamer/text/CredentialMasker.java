package io.gossamer.text;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Masks credentials in text, in linear time. One pass looks up every three consecutive characters in a table, and tries a
 * {@link CredentialRule} only where they end one of its words. The static methods are thread-safe.
 */
@NullMarked
public final class CredentialMasker {
    public static final String MASK = "REDACTED";

    private record Trigger(String word, char follower, int rule) {}

    /** By the trigram of a word's last two characters and its follower. */
    private static final Map<Integer, List<Trigger>> TRIGGERS = triggers();

    /** A bit for each trigram. */
    private static final long[] IS_TRIGGER = new long[(1 << 15) / Long.SIZE];

    /** A bit for the {@link #ending} of each trigger. It rules out the digits and punctuation that share a trigram with letters. */
    private static final BitSet ENDINGS = new BitSet();

    static {
        TRIGGERS.keySet().forEach(trigram -> IS_TRIGGER[trigram >>> 6] |= 1L << trigram);
        TRIGGERS.values().stream()
                .flatMap(List::stream)
                .forEach(trigger -> ENDINGS.set(ending(
                        trigger.word() + trigger.follower(), trigger.word().length())));
    }

    private static final int STATEMENT_LENGTH_MAX = 4_096;
    private static final Pattern SQL = Pattern.compile("(?i)\\b(?:where|set|join|exec|call)\\s");

    /** Unquoted in SQL, these are a named parameter, another table's column, or NULL. */
    private static final Pattern SQL_REFERENCE = Pattern.compile(
            "(?i)(?:[:@$][a-z_]\\w*+|:\\d++|\\w++\\.\\w*(?:" + CredentialRule.ALL_SECRETS + "|hash)|null)[,)]*+");

    /** How the cause begins in an error message such as "failed to read secret: connection refused". */
    private static final Pattern CAUSE = Pattern.compile(
            "(?i)(?:access|bad|cannot|connection|context|denied|dial|empty|eof|error|expired|failed|failure|forbidden"
                    + "|i/o|incorrect|invalid|malformed|missing|must|no|not|permission|required|rpc|timed|timeout|too|unable|unauthorized|unexpected|unknown)[.,:]?(?:\\s|$)");

    private static final Pattern FAILED_TO = Pattern.compile(
            "(?i)\\b(?:(?:failed|unable) to|cannot|can't|could ?n[o']t|error) (?:[\\w-]++ ){1,3}[\\w-]++: $");
    private static final Pattern WORDS = Pattern.compile("(?!basic |bearer |token )[a-z]++ [a-z\"/]");

    private static final Pattern REDIS_AUTH = Pattern.compile("(?im)^auth" + CredentialRule.AUTH_ARGUMENTS);

    /** It excludes a port before a path, and an image's tag before its digest. */
    private static final Pattern USER_INFO =
            Pattern.compile("^([\\w+.-]++://)?+(?!mailto:)[\\w.%@-]*+:(?!\\d++[/?#])\\S+@(?!sha256:)");

    private final String text;
    private final BitSet secret = new BitSet();

    /** By rule, the end of its last match. */
    private final int[] matchedUntil = new int[CredentialRule.ALL.size()];

    private int sqlSearchedUntil;
    private int sqlUntil;

    private CredentialMasker(String text) {
        this.text = text;
    }

    /** Returns the text itself if it holds no credential. */
    public static String mask(String text) {
        return mask(text, MASK);
    }

    private static String mask(String text, String mask) {
        CredentialMasker masker = null;
        int trigram = 0;
        for (int at = 0; at < text.length(); at++) {
            trigram = nextTrigram(trigram, text.charAt(at));
            if ((IS_TRIGGER[trigram >>> 6] & (1L << trigram)) != 0 && at >= 2 && ENDINGS.get(ending(text, at))) {
                masker = masker == null ? new CredentialMasker(text) : masker;
                masker.tryRules(trigram, at);
            }
        }
        return masker == null ? text : masker.masked(mask);
    }

    /** Masks the value of a label or setting. It may be a secret by its name, or an address that lacks a scheme or percent-encoding. */
    public static String maskValue(String name, String value, String mask) {
        if (isPasswordName(name) && !value.isEmpty()) {
            return mask;
        }
        return mask(USER_INFO.matcher(value).replaceFirst("$1" + Matcher.quoteReplacement(mask) + "@"), mask);
    }

    /** Masks the password of a database command that is a Redis AUTH in any case. */
    public static String maskRedisAuth(String command) {
        if (!command.regionMatches(true, 0, "auth ", 0, 5)) {
            return command;
        }
        CredentialMasker masker = new CredentialMasker(command);
        REDIS_AUTH.matcher(command).results().forEach(match -> masker.mark(match.start(1), match.end(1)));
        return masker.masked(MASK);
    }

    public static boolean isPasswordName(String name) {
        return CredentialRule.PASSWORD_NAME.matcher(name).find();
    }

    /** Whether a key ends in a word such as password, token or api_key. */
    public static boolean isSecretName(String name) {
        return CredentialRule.SECRET_NAME.matcher(name).find();
    }

    private static Map<Integer, List<Trigger>> triggers() {
        Map<Integer, List<Trigger>> triggers = new HashMap<>();
        for (int index = 0; index < CredentialRule.ALL.size(); index++) {
            CredentialRule rule = CredentialRule.ALL.get(index);
            for (String word : rule.words()) {
                for (char follower : rule.followers().toCharArray()) {
                    int trigram = (word + follower).chars().reduce(0, CredentialMasker::nextTrigram);
                    triggers.computeIfAbsent(trigram, first -> new ArrayList<>())
                            .add(new Trigger(word, follower, index));
                }
            }
        }
        return triggers;
    }

    /** The low five bits of each character, which ignores the case of letters. */
    private static int nextTrigram(int trigram, int next) {
        return (trigram & 1023) << 5 | next & 31;
    }

    /** A hash of the three characters up to an index, which ignores the case of letters. */
    private static int ending(String text, int last) {
        int three = text.charAt(last - 2) << 16 | text.charAt(last - 1) << 8 | text.charAt(last) | 0x202020;
        return three * 0x9E3779B1 >>> 17;
    }

    private void tryRules(int trigram, int wordEnd) {
        char follower = Character.toLowerCase(text.charAt(wordEnd));
        for (Trigger trigger : TRIGGERS.getOrDefault(trigram, List.of())) {
            int wordStart = wordEnd - trigger.word().length();
            if (trigger.follower() == follower
                    && wordStart >= matchedUntil[trigger.rule()]
                    && text.regionMatches(
                            true, wordStart, trigger.word(), 0, trigger.word().length())) {
                tryRule(trigger.rule(), wordStart, wordEnd);
            }
        }
    }

    private void tryRule(int index, int wordStart, int wordEnd) {
        CredentialRule rule = CredentialRule.ALL.get(index);
        int anchor = rule.anchor().find(text, wordStart, wordEnd);
        if (anchor == CredentialRule.NOWHERE) {
            return;
        }
        Matcher match = within(rule.pattern(), anchor, text.length()).useAnchoringBounds(false);
        if (match.lookingAt()) {
            matchedUntil[index] = match.end();
            mark(match.start(1), match.end(1));
        }
    }

    private void mark(int start, int end) {
        if (!isHarmless(start, end)) {
            secret.set(start, end);
        }
    }

    /** Whether what stands where a secret would is part of a statement or of a sentence. */
    private boolean isHarmless(int start, int end) {
        if (follows("(using password: ", start) || (follows(" ; PWD=", start) && text.startsWith("/", start))) {
            return true;
        }
        if (follows("=", start) || follows("= ", start)) {
            return end - start < 100 && within(SQL_REFERENCE, start, end).matches() && isInSql(start);
        }
        return (follows(": ", start) || follows("AUTH ", start))
                && (within(CAUSE, start, text.length()).lookingAt()
                        || (within(WORDS, start, text.length()).lookingAt()
                                && within(FAILED_TO, Math.max(0, start - 200), start)
                                        .find()));
    }

    /** Whether an SQL keyword comes shortly before this place. No text is searched twice. */
    private boolean isInSql(int at) {
        if (at > sqlUntil && at > sqlSearchedUntil) {
            Matcher keyword = within(SQL, Math.max(sqlSearchedUntil, at - STATEMENT_LENGTH_MAX), at);
            while (keyword.find()) {
                sqlUntil = keyword.start() + STATEMENT_LENGTH_MAX;
            }
            sqlSearchedUntil = at;
        }
        return at <= sqlUntil;
    }

    private boolean follows(String before, int at) {
        return text.startsWith(before, at - before.length());
    }

    private Matcher within(Pattern pattern, int start, int end) {
        return pattern.matcher(text).region(start, end).useTransparentBounds(true);
    }

    private String masked(String mask) {
        if (secret.isEmpty()) {
            return text;
        }
        StringBuilder result = new StringBuilder(text.length());
        int copied = 0;
        for (int start = secret.nextSetBit(0); start >= 0; start = secret.nextSetBit(copied)) {
            result.append(text, copied, start).append(mask);
            copied = secret.nextClearBit(start);
        }
        return result.append(text, copied, text.length()).toString();
    }
}
