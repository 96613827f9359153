package io.gossamer.telemetry.clean;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.gossamer.text.Escape;
import io.gossamer.tracing.clean.SpanProcessor;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Redacts a log record. What is masked in a field is also masked in the text that the field came from. Not thread-safe. */
@SuppressWarnings("ReferenceEquality") // identity is how "unchanged" is signalled
final class LogScrubber {
    /** A JSON line with nearly as many fields as a parser keeps may have more, which have not been checked. */
    private static final int CHECKED_FIELDS_MAX = 200;

    /** Of JSON within JSON strings, as when a shipper wraps a container's line. */
    private static final int WRAPPINGS_MAX = 3;

    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;:]{0,64}[mK]");

    private final Scrubber scrubber;
    private final Redactor redactor;
    private final boolean hasKeyRules;
    private final boolean credentials;
    private final PemBlocks pemBlocks = new PemBlocks();

    LogScrubber(RedactionRules rules, Scrubber scrubber) {
        this.scrubber = scrubber;
        redactor = new Redactor(rules);
        hasKeyRules = !rules.masked().isEmpty() || !rules.dropped().isEmpty();
        credentials = rules.credentials();
    }

    LogRecord scrub(Origin origin, LogRecord received, SpanProcessor.Report report) {
        boolean followed = FollowedLines.areFrom(origin);
        int lineIndex = followed ? FollowedLines.indexOfLine(received) : -1;
        LogRecord fields = lineIndex < 0
                ? received
                : received.toBuilder().removeAttributes(lineIndex).build();
        String body = received.getBody().getStringValue();
        String line = lineIndex < 0
                ? body
                : received.getAttributes(lineIndex).getValue().getStringValue();
        boolean inKey = credentials && pemBlocks.isInKey(origin, line);
        List<String> values = followed && hasKeyRules ? unnamedValues(fields, line) : List.of();
        Set<String> nested = followed && hasKeyRules ? nestedFields(line) : Set.of();
        LogRecord masked = hasKeyRules || inKey || hasColours(body) ? maskTexts(fields, nested, values, inKey) : fields;
        if (masked != fields) {
            report.repaired("redacted");
        }
        LogRecord clean = scrubber.scrub(masked, reason -> {
            if (masked == fields || !reason.equals("redacted")) {
                report.repaired(reason);
            }
        });
        if (lineIndex < 0) {
            return clean == fields || !body.startsWith("{\"")
                    ? clean
                    : clean.toBuilder()
                            .setBody(AnyValue.newBuilder()
                                    .setStringValue(LineFields.quoteMasks(
                                            clean.getBody().getStringValue(), WRAPPINGS_MAX)))
                            .build();
        }
        if (clean == fields
                && nested.isEmpty()
                && fields.getAttributesCount() < CHECKED_FIELDS_MAX
                && line.length() <= Scrubber.VALUE_CHARS_MAX
                && redactor.redact(line) == line) {
            return received;
        }
        // Value by value, because a rule for plain text could mask the quotes and commas too.
        String cleanLine = LineFields.inJson(
                line,
                (key, value) -> value.equals(body)
                        ? clean.getBody().getStringValue()
                        : nested.contains(key) ? Redactor.MASK : redactor.redact(key, maskText(value, values, inKey)));
        return clean.toBuilder()
                .addAttributes(Attributes.of(
                        FollowedLines.LINE,
                        Escape.truncate(LineFields.quoteMasks(cleanLine, WRAPPINGS_MAX), Scrubber.VALUE_CHARS_MAX)))
                .build();
    }

    /** The values of the listed fields that the line has without their name, as an access log has its client's address. */
    private List<String> unnamedValues(LogRecord log, String line) {
        List<String> values = new ArrayList<>();
        for (KeyValue field : log.getAttributesList()) {
            String key = field.getKey();
            if (redactor.isListed(key)
                    && !line.contains(" " + key + "=" + Attributes.text(field.getValue()))
                    && !line.contains('"' + key + "\":")) {
                values.add(Attributes.text(field.getValue()));
            }
        }
        values.removeIf(String::isEmpty);
        return values;
    }

    /** The fields of a line's JSON that are listed by a part of their path. */
    private Set<String> nestedFields(String line) {
        Set<String> paths = new HashSet<>();
        LineFields.inJson(line, (path, value) -> {
            if (path.indexOf('.') >= 0 && redactor.isListedWithin(path)) {
                paths.add(path);
            }
            return value;
        });
        return paths;
    }

    private LogRecord maskTexts(LogRecord log, Set<String> nested, List<String> values, boolean inKey) {
        LogRecord.Builder masked = log.toBuilder();
        String body = log.getBody().getStringValue();
        String maskedBody = maskText(inKey ? PemBlocks.mask(body) : body, values, false);
        boolean changed = !maskedBody.equals(body);
        if (changed) {
            masked.setBody(AnyValue.newBuilder().setStringValue(maskedBody));
        }
        for (int index = 0; index < log.getAttributesCount(); index++) {
            KeyValue field = log.getAttributes(index);
            String text = nested.contains(field.getKey())
                    ? Redactor.MASK
                    : maskText(field.getValue().getStringValue(), values, inKey);
            if (!text.equals(field.getValue().getStringValue())) {
                masked.setAttributes(index, Attributes.of(field.getKey(), text));
                changed = true;
            }
        }
        return changed ? masked.build() : log;
    }

    private String maskText(String text, List<String> values, boolean inKey) {
        String masked = inKey && text.length() >= PemBlocks.LINE_CHARS_MIN ? PemBlocks.mask(text) : text;
        masked = maskKeys(masked, WRAPPINGS_MAX);
        for (String value : values) {
            masked = LineFields.maskValue(masked, value);
        }
        return masked;
    }

    private static boolean hasColours(String text) {
        return text.indexOf(0x1b) >= 0;
    }

    /** A colour code may stand between a key and its value, so a text with a secret loses its colours. */
    private String maskKeys(String text, int wrappings) {
        String plain = hasColours(text) ? COLOUR.matcher(text).replaceAll("") : text;
        String masked =
                hasKeyRules ? LineFields.inJson(plain, (path, value) -> maskField(path, value, wrappings)) : plain;
        return plain != text && redactor.redact(masked).equals(plain) ? text : masked;
    }

    private String maskField(String path, String value, int wrappings) {
        if (!path.isEmpty() && redactor.isListedWithin(path)) {
            return Redactor.MASK;
        }
        return path.isEmpty() || wrappings == 0
                ? LineFields.maskPairs(LineFields.maskPrinted(value, redactor::isListed), redactor::isListed)
                : maskKeys(value, wrappings - 1);
    }
}
