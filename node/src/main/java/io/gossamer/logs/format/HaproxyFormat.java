package io.gossamer.logs.format;

import io.gossamer.telemetry.attributes.LogAttributes;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** HAProxy's {@code httplog}, {@code httpslog} and {@code tcplog}, and its messages about the state of servers. */
final class HaproxyFormat implements LogFormat {
    private static final Pattern STATE = Pattern.compile(
            "(?:\\[[A-Z]{4,7}] [ \\d/]{0,16}\\(\\d{1,10}\\) : )?((?:Backup )?Server ([^ /]++/\\S++) (is DOWN|is UP|is going DOWN)|(?:backend|proxy) '?([^ ']++)'? has no server available)");

    @Override
    public String name() {
        return "haproxy";
    }

    @Override
    public @Nullable ParsedLine parse(String text) {
        Cursor in = new Cursor(text, 0);
        String client = in.word();
        WrittenTime time = client.contains(":") && in.skip("[") ? TimeParser.at(text, in.at) : null;
        if (time == null || !text.startsWith("] ", time.end())) {
            return parseState(text);
        }
        in.at = time.end() + 2;
        ParsedLine line = new ParsedLine(this, text);
        line.time = time;
        line.messageStart = in.at;
        AccessFields request = new AccessFields();
        request.client = client.substring(0, client.lastIndexOf(':'));
        in.word(); // the frontend
        String server = in.word();
        String[] timers = in.word().split("/", -1);
        if (timers.length != 5 && timers.length != 3) {
            return line; // a failed handshake
        }
        request.upstreamName = server;
        if (timers.length == 5) {
            // With "option logasap", a plus sign marks the values that were not final.
            request.seconds = AccessFields.duration(timers[4].replace("+", "") + "ms");
            request.status = in.word();
            request.bytes = in.word().replace("+", "");
            in.word(); // the request's cookie
        }
        in.word(); // the response's cookie, or the bytes of a TCP connection
        line.put(LogAttributes.TERMINATION_STATE, in.word());
        int quote = text.indexOf('"', in.at);
        if (quote >= 0) {
            request.setRequestLine(new Cursor(text, quote).value());
        }
        return request.addTo(line);
    }

    private @Nullable ParsedLine parseState(String text) {
        Matcher state = STATE.matcher(text);
        if (!state.lookingAt()) {
            return null;
        }
        ParsedLine line = new ParsedLine(this, text);
        line.messageStart = state.start(1);
        line.put(LogAttributes.UPSTREAM_NAME, Objects.requireNonNullElse(state.group(2), state.group(4)));
        line.setLevel(state.group(3) == null ? "emerg" : state.group(3).equals("is DOWN") ? "error" : "notice");
        return line;
    }
}
