package io.gossamer.logs.format;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The layouts of Python's {@code basicConfig} and logging tutorial, of Gunicorn and of Celery. */
final class PythonFormat extends HeaderFormat {
    private static final String LEVEL = "(?<level>DEBUG|INFO|WARNING|ERROR|CRITICAL)";
    private static final Pattern BASIC = Pattern.compile(LEVEL + ":(?<logger>[\\w.-]++):");

    PythonFormat() {
        super(
                "python",
                " - (?<logger>\\S++) - " + LEVEL + " - ",
                "] \\[(?<pid>\\d++)] \\[" + LEVEL + "] ",
                ": " + LEVEL + "/(?<thread>[^]]++)] ");
    }

    @Override
    public @Nullable ParsedLine parse(String text) {
        Matcher basic = BASIC.matcher(text);
        if (!basic.lookingAt()) {
            return super.parse(text);
        }
        ParsedLine line = new ParsedLine(this, text);
        line.setLevel(basic.group("level"));
        line.put("logger.name", basic.group("logger"));
        line.messageStart = basic.end();
        TraceIds.find(line, basic.end());
        return line;
    }
}
