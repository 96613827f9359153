package io.gossamer.alerting.match;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An upper bound for the size of a compiled regular expression, so that nested repetitions cannot exhaust the heap. */
final class RegexSize {
    private static final Pattern REPETITION = Pattern.compile("\\{(?:\\d{1,9},)?(\\d{1,9}),?}");

    private RegexSize() {}

    /** A repeated group is assumed to contain everything before it. */
    static boolean exceeds(String regex, long limit) {
        long size = 0;
        int end = 0;
        Matcher repetition = REPETITION.matcher(regex);
        while (size <= limit && repetition.find()) {
            size += repetition.start() - end;
            end = repetition.end();
            long count = Math.max(1, Long.parseLong(repetition.group(1)));
            boolean group =
                    regex.startsWith(")", repetition.start() - 1) || regex.startsWith("\\E", repetition.start() - 2);
            size = group ? size * count : size + count;
        }
        return size > limit;
    }
}
