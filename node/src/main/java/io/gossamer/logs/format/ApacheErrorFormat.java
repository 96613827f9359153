package io.gossamer.logs.format;

import io.gossamer.telemetry.attributes.LogAttributes;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The error log of Apache httpd 2.4 and 2.2. */
final class ApacheErrorFormat extends HeaderFormat {
    private static final Pattern UPSTREAM = Pattern.compile("attempt to connect to (Unix domain socket )?(\\S++)");

    ApacheErrorFormat() {
        super(
                "apache_error",
                "] \\[(?<logger>[\\w-]*+):(?<level>[a-z]++)\\d?] \\[pid (?<pid>\\d++)[^]]*+] (?:\\[(?:client|remote) (?<client>\\S+):\\d++] )?",
                "] \\[(?<level>debug|info|notice|warn|error|crit|alert|emerg)] (?:\\[client (?<client>[^]]++)] )?");
    }

    @Override
    @Nullable
    WrittenTime time(String text) {
        return text.startsWith(" ", 4) ? super.time(text) : null;
    }

    @Override
    void refine(ParsedLine line, Matcher header) {
        Matcher upstream = UPSTREAM.matcher(line.text);
        if (line.text.startsWith("AH01071: ", header.end())) {
            PhpFormat.setRelayedLevel(line);
        } else if (upstream.find()) {
            line.put(LogAttributes.UPSTREAM_ADDRESS, (upstream.group(1) == null ? "" : "unix:") + upstream.group(2));
        }
    }
}
