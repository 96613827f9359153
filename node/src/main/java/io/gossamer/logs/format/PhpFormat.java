package io.gossamer.logs.format;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** PHP's {@code error_log} and the log of PHP-FPM. */
final class PhpFormat extends HeaderFormat {
    private static final String RELAYED = "PHP message: ";
    private static final Pattern KIND =
            Pattern.compile("PHP (?:(Warning)|(Notice|Deprecated|Strict Standards)|[A-Za-z ]{1,20} error):");
    private static final Pattern FRAME = Pattern.compile("PHP (?:Stack trace:| *\\d+\\. )");

    PhpFormat() {
        super("php", "] (?<level>DEBUG|NOTICE|WARNING|ERROR|ALERT): ", "] ");
    }

    @Override
    @Nullable
    WrittenTime time(String text) {
        return text.startsWith("-", 3) ? super.time(text) : null;
    }

    @Override
    void refine(ParsedLine line, Matcher header) {
        if (line.log.getSeverityNumberValue() != 0) {
            setRelayedLevel(line);
        } else if (!line.setLevel(levelAt(line.text, header.end()))) {
            TextFormat.findLevel(line, header.end());
        }
    }

    /** A server relays all of PHP's messages at one level. The gravest one decides instead, if each names its own. */
    static void setRelayedLevel(ParsedLine line) {
        Set<String> levels = new HashSet<>();
        for (int at = line.text.indexOf(RELAYED); at >= 0; at = line.text.indexOf(RELAYED, at + 1)) {
            levels.add(levelAt(line.text, at + RELAYED.length()));
        }
        Stream.of("error", "", "warning", "notice")
                .filter(levels::contains)
                .findFirst()
                .ifPresent(line::setLevel);
    }

    /** A fatal error ends one request and not the server, so it is an error. */
    private static String levelAt(String text, int at) {
        Matcher kind = KIND.matcher(text).region(at, text.length());
        if (!kind.lookingAt()) {
            return "";
        }
        return kind.group(1) != null ? "warning" : kind.group(2) != null ? "notice" : "error";
    }

    @Override
    public boolean continues(ParsedLine first, ParsedLine next) {
        return next.hasNoHeader()
                || (next.format instanceof PhpFormat
                        && FRAME.matcher(next.text.substring(next.messageStart)).lookingAt());
    }
}
