package io.gossamer.logs.format;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The default layouts of Java's logging libraries and servers. */
final class JavaFormat extends HeaderFormat {
    private static final String LEVEL = "(?<level>TRACE|DEBUG|INFO|WARNING|WARN|ERROR|FATAL|SEVERE|FINEST|FINER|FINE)";
    private static final Pattern SECOND_LINE = Pattern.compile(LEVEL + ": ");

    JavaFormat() {
        super(
                "java",
                // Logback and Log4j
                " \\[(?<thread>[^]]++)] " + LEVEL + " ++(?<logger>\\S++) --? ",
                // Spring Boot
                " ++" + LEVEL + " (?<pid>\\d++) --- (?:\\[[^]]*+] ){1,3}(?<logger>\\S++) ++: ",
                // Quarkus, Keycloak and WildFly
                " (?:traceId=.{0,120}?sampled=\\w*+ )?" + LEVEL
                        + " ++(?:traceId=[^\\[]*+)?\\[(?<logger>[^]]++)] \\((?<thread>.*?)\\) ",
                // Tomcat and Hadoop
                " " + LEVEL + " \\[(?<thread>[^]]++)] (?<logger>\\w++\\.[\\w.$]++):? ",
                // java.util.logging, whose level and message are on a second line
                " (?<logger>\\S++) \\S++\\s*+$");
    }

    @Override
    @Nullable
    WrittenTime time(String text) {
        return text.startsWith(":", 2) ? TimeParser.timeOfDay(text) : TimeParser.at(text, 0);
    }

    @Override
    public @Nullable ParsedLine parse(String text) {
        ParsedLine line = super.parse(text);
        // Without a level, only the date of java.util.logging tells its header from a message of two words.
        return line != null && (line.log.getSeverityNumberValue() != 0 || text.startsWith(", ", 6)) ? line : null;
    }

    @Override
    public boolean continues(ParsedLine first, ParsedLine next) {
        return (first.log.getSeverityNumberValue() == 0
                        && SECOND_LINE.matcher(next.text).lookingAt())
                || super.continues(first, next);
    }
}
