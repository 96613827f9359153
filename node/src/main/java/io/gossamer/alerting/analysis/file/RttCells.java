package io.gossamer.alerting.analysis.file;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads round-trip times with either decimal mark, digit grouping and an optional unit. */
final class RttCells {
    private static final Pattern VALUE =
            Pattern.compile("(?i)<?\\s*([-+]?[.,]?\\d[\\d.,'’ ]*(?:e[-+]?\\d{1,2})?)\\s*(ms|s|us|µs|μs|ns)?");
    private static final Pattern NO_REPLY = Pattern.compile(
            "(?i)|[-–—*?u]|#?n/?a|nan|null|none|inf|lost|loss|.*time(d)? ?out.*|no reply|.*unreachable.*|\\([\\d.,]+\\)|[\\d.,]+-");
    private static final Pattern GROUPED = Pattern.compile("[-+]?[1-9]\\d{0,2}([.,]\\d{3})+");
    private static final Pattern HEADER_UNIT = Pattern.compile(
            "(?i)(?<!\\p{L})(s|secs?|seconds|[uµμ]s|usec|microseconds|ns|nanos|nanoseconds)(?!\\p{L})|(?<=\\w)(?-i:Seconds)");

    private RttCells() {}

    static boolean isNoReply(String cell) {
        return NO_REPLY.matcher(cell).matches();
    }

    static boolean isValue(String cell) {
        return VALUE.matcher(cell).matches();
    }

    /** Seconds per unit that a header or suffix names; milliseconds if it names none. */
    static double unit(String text) {
        Matcher unit = HEADER_UNIT.matcher(text);
        if (!unit.find()) {
            return 1e-3;
        }
        return switch (Character.toLowerCase(unit.group().charAt(0))) {
            case 's' -> 1;
            case 'n' -> 1e-9;
            default -> 1e-6;
        };
    }

    /** The mark that most cells of a column end with. */
    static char decimalMark(List<String> cells) {
        return cells.stream()
                                .mapToInt(cell -> Integer.signum(cell.lastIndexOf(',') - cell.lastIndexOf('.')))
                                .sum()
                        > 0
                ? ','
                : '.';
    }

    /** Whether the column is whole numbers, a few of them large enough to be grouped. */
    static boolean isWhole(List<String> cells) {
        List<String> marked = cells.stream()
                .filter(cell -> cell.contains(",") || cell.contains("."))
                .toList();
        return marked.size()
                        < cells.stream()
                                .filter(cell -> cell.matches("[1-9]\\d*"))
                                .count()
                && marked.stream().allMatch(GROUPED.asMatchPredicate());
    }

    /** Seconds, or NaN for no reply. Throws NumberFormatException for anything else. */
    static double seconds(String cell, char decimalMark, double unit) {
        Matcher value = VALUE.matcher(cell);
        if (!value.matches()) {
            if (isNoReply(cell)) {
                return Double.NaN;
            }
            throw new NumberFormatException(cell);
        }
        String digits = value.group(1).replaceAll("['’ ]", "");
        if (digits.indexOf(decimalMark) < 0 && GROUPED.matcher(digits).matches()) {
            digits = digits.replaceAll("[.,]", "");
        } else if (digits.contains(",") && digits.contains(".")) {
            digits = digits.replace(digits.lastIndexOf(',') < digits.lastIndexOf('.') ? "," : ".", "");
        }
        double number = Double.parseDouble(digits.replace(',', '.'));
        if (number > 1e15) {
            throw new NumberFormatException(cell);
        }
        return number <= 0 ? Double.NaN : number * (value.group(2) == null ? unit : unit(value.group(2)));
    }
}
