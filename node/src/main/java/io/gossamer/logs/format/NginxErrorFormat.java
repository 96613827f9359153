package io.gossamer.logs.format;

import io.gossamer.telemetry.attributes.LogAttributes;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** nginx's error log. */
final class NginxErrorFormat extends HeaderFormat {
    private static final Pattern CONTEXT = Pattern.compile(", client: ([^ ,]++), server: ");
    private static final String FASTCGI = "FastCGI sent in stderr";
    private static final String UPSTREAM = ", upstream: ";

    NginxErrorFormat() {
        super("nginx_error", " \\[(?<level>[a-z]++)] (?<pid>\\d++)#\\d++: (?:\\*\\d++ )?");
    }

    @Override
    void refine(ParsedLine line, Matcher header) {
        readLastLine(line, line.text);
        if (line.text.startsWith(FASTCGI, header.end())) {
            PhpFormat.setRelayedLevel(line);
        }
    }

    @Override
    public void readLastLine(ParsedLine first, String last) {
        Matcher context = CONTEXT.matcher(last);
        if (first.get(LogAttributes.CLIENT).isEmpty() && context.find()) {
            first.put(LogAttributes.CLIENT, context.group(1));
            int at = last.indexOf(UPSTREAM, context.end());
            String address = at < 0 ? "" : AccessFields.addressOf(new Cursor(last, at + UPSTREAM.length()).value());
            first.put(
                    AccessFields.isAddress(address) ? LogAttributes.UPSTREAM_ADDRESS : LogAttributes.UPSTREAM_NAME,
                    address);
        }
    }

    @Override
    public boolean continues(ParsedLine first, ParsedLine next) {
        return (next.hasNoHeader() && first.text.startsWith(FASTCGI, first.messageStart))
                || super.continues(first, next);
    }
}
