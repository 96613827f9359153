package io.gossamer.text;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the paths, headers and values that a program repeats in its messages. A visitor may have written them. */
@NullMarked
public final class VisitorText {
    private static final String OMITTED = "…";

    /** In each, the first group is the program's lead-in, and the second the repeated text. */
    private static final List<Pattern> REPEATED = Stream.of(
                    // Web servers do not escape the quotation marks in a file's name.
                    "((?:^|\\(\\) |index of |script )[\"'])(/.*)(?=[\"'] (?:failed|is not found|is forbidden|not found))",
                    // The same in a line that was cut short within the name.
                    "((?:\\(\\) |index of |script )[\"'])(/(?!.*[\"'] (?:failed|is |not found)).*…)$",
                    // A request line may hold spaces. An access log has the referrer and the user agent after the size.
                    "(\"[A-Z]{3,7} )(/[^\"]*?)(?= HTTP/[\\d.]{1,3}\"|…$)",
                    "(\" \\d{3} [\\d-]++ \")([^\"]*+)",
                    "(\" \\d{3} [\\d-]++ \"[^\"]*+\" \")([^\"]*+)",
                    // Frameworks log a decoded path without quotation marks, so only the line's end is sure to be its
                    // end.
                    "((?:Not Found|Bad Request|Forbidden|Unauthorized|Server Error|Unavailable|Gateway|not exist|Exception on|handling request):? )(/.*)",
                    "(\\b(?:GET|HEAD|POST|PUT|PATCH|DELETE|url:) )(/\\S*)",
                    "((?:\\[[A-Z]{3,7}]|\\b(?:entry|value|string|input|parameter|header|base 10|float|KeyError|for type \\w{1,20}):?) [\"'])(.*?)(?=[\"'](?:$|[ ,.:;)])|…$)",
                    "((?i:\\b(?:path|uri|url|query|referr?er|user.?agent))\"?[=:] ?\")((?:[^\"\\\\]|\\\\.)*+)")
            .map(Pattern::compile)
            .toList();

    private VisitorText() {}

    /** The program's own words, which alone decide what a message means. */
    public static String removeFrom(String message) {
        return omit(message, text -> true);
    }

    /** For a quotation. A plain name helps its reader, but a sentence would speak to them. */
    public static String removeSentencesFrom(String message) {
        return omit(message, text -> text.split(" |%20|\\+", 3).length > 2);
    }

    private static String omit(String message, Predicate<String> unwanted) {
        if (!message.contains(" /") && message.indexOf('"') < 0 && message.indexOf('\'') < 0) {
            return message;
        }
        String rest = message;
        for (Pattern repeated : REPEATED) {
            rest = repeated.matcher(rest).replaceAll(found -> unwanted.test(found.group(2)) ? "$1" + OMITTED : "$0");
        }
        return rest;
    }
}
