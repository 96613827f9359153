package io.gossamer.logs.logql;

import io.gossamer.storage.trace.internal.Needle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds text that every match of a valid RE2 expression contains. A result has lists of needles, and a match has a needle of each list. */
final class RegexLiterals {
    /** Each needle is a pass over a segment's bytes. */
    static final int REQUIRED_MAX = 4;

    private static final int ALTERNATIVES_MAX = 64;
    private static final String BOUNDARY = "\\b";
    private static final Pattern REPEAT = Pattern.compile("[*+?]|\\{\\d++(?:,\\d*+)?}");
    private static final Pattern FLAGS = Pattern.compile("\\(\\?[a-zA-Z-]*+\\)");
    private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[a-zA-Z]*i");
    private static final Pattern TOKEN = Pattern.compile(
            FLAGS + "|" + REPEAT + "|\\(\\?[^:>]*+[:>]|\\\\[pPx]\\{[^}]*+}|\\\\x..|\\\\[pP].|\\\\\\d++|\\\\."
                    + "|\\[\\^?+]?+(?:\\[:\\^?\\w+:]|\\\\.|[^]])*+]|.",
            Pattern.DOTALL);

    private final List<String> tokens;
    private final boolean ignoreCase;
    private int next;

    private RegexLiterals(String regex) {
        tokens = TOKEN.matcher(regex)
                .results()
                .map(MatchResult::group)
                .filter(FLAGS.asMatchPredicate().negate())
                .toList();
        ignoreCase = IGNORES_CASE.matcher(regex).find();
    }

    static List<List<Needle>> of(String regex) {
        return regex.contains("\\Q")
                ? List.of()
                : new RegexLiterals(regex)
                        .alternation().stream().limit(REQUIRED_MAX).toList();
    }

    /** What is required if one of several branches must match. */
    static List<List<Needle>> anyOf(List<List<List<Needle>>> branches) {
        if (branches.size() == 1) {
            return branches.get(0);
        }
        if (branches.stream().anyMatch(List::isEmpty)) {
            return List.of();
        }
        List<Needle> any =
                branches.stream().flatMap(branch -> branch.get(0).stream()).toList();
        return any.size() > ALTERNATIVES_MAX ? List.of() : List.of(any);
    }

    /** Also takes the closing parenthesis. */
    private List<List<Needle>> alternation() {
        List<List<List<Needle>>> branches = new ArrayList<>();
        do {
            branches.add(sequence());
        } while (next < tokens.size() && tokens.get(next++).equals("|"));
        return anyOf(branches);
    }

    /** The longest needles come first. */
    private List<List<Needle>> sequence() {
        List<List<Needle>> required = new ArrayList<>();
        StringBuilder run = new StringBuilder();
        boolean afterBoundary = false;
        while (next < tokens.size()
                && !tokens.get(next).equals("|")
                && !tokens.get(next).equals(")")) {
            String token = tokens.get(next++);
            List<List<Needle>> group = token.startsWith("(") ? alternation() : List.of();
            boolean once = !skipRepeats();
            if (once && isLiteral(token)) {
                run.append(token.charAt(token.length() - 1));
                continue;
            }
            boolean boundary = once && token.equals(BOUNDARY);
            endRun(run, afterBoundary, boundary, required);
            afterBoundary = boundary;
            required.addAll(once ? group : List.of());
        }
        endRun(run, afterBoundary, false, required);
        required.sort(Comparator.comparingInt(
                any -> -any.stream().mapToInt(Needle::length).min().orElse(0)));
        return required;
    }

    private boolean skipRepeats() {
        int first = next;
        while (next < tokens.size() && REPEAT.matcher(tokens.get(next)).matches()) {
            next++;
        }
        return next > first;
    }

    private static boolean isLiteral(String token) {
        return token.length() == 1
                ? !".^$(".contains(token)
                : token.length() == 2 && token.charAt(0) == '\\' && !Character.isLetterOrDigit(token.charAt(1));
    }

    private void endRun(StringBuilder run, boolean startsWord, boolean endsWord, List<List<Needle>> required) {
        if (!run.isEmpty()) {
            required.add(List.of(Needle.inLine(run.toString(), ignoreCase, startsWord, endsWord)));
            run.setLength(0);
        }
    }
}
