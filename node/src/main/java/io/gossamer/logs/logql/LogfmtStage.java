package io.gossamer.logs.logql;

import io.gossamer.storage.trace.internal.LineProjection;
import io.gossamer.storage.trace.internal.LineValues;
import io.gossamer.storage.trace.internal.LogText;
import io.gossamer.text.Surrogates;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The parser {@code logfmt}. */
final class LogfmtStage extends ParserStage {
    private final Map<String, String> keys;
    private final boolean strict;

    /**
     * @param keys the key of each label to extract; empty for all
     * @param strict whether a malformed pair is an error, and not skipped
     */
    LogfmtStage(Map<String, String> keys, boolean strict) {
        this.keys = keys;
        this.strict = strict;
    }

    @Override
    public boolean apply(LogLine line) {
        if (keys.isEmpty() && !strict && !line.row().isParsedJson() && StoredFields.extract(line)) {
            return true;
        }
        LineValues values = valuesOf(line);
        for (int i = 0; i < values.size(); i++) {
            if (values.tag(i) == LogfmtReader.KEY) {
                extract(line, values.text(i), unquote(values.text(i + 1)));
            } else if (values.tag(i) == LogfmtReader.MALFORMED) {
                line.fail(
                        "LogfmtParserErr",
                        "malformed pair at character " + (values.text(i).length() + 1));
            }
        }
        return true;
    }

    @Override
    LineProjection projectionFor(WantedLabels wanted) {
        if (keys.isEmpty()) {
            return new LogfmtReader(wanted.keys(), strict, !strict);
        }
        List<String> written = keys.entrySet().stream()
                .filter(each -> wanted.contains(each.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        List<String> names = written.stream().map(LogText::labelName).toList();
        // The key a_b has the name of a.b, but is not that key.
        return new LogfmtReader(KeyFilter.of(Set.copyOf(names)), strict, !strict && names.equals(written));
    }

    private void extract(LogLine line, String key, String value) {
        String name = LogText.labelName(key);
        if (!keys.isEmpty()) {
            keys.forEach((label, wanted) -> {
                if (wanted.equals(key) || wanted.equals(name)) {
                    line.extract(label, value);
                }
            });
        } else if (line.wanted.contains(name)) {
            line.extract(name, value);
        }
    }

    private static String unquote(String text) {
        if (!text.startsWith("\"")) {
            return text;
        }
        StringBuilder value = new StringBuilder();
        for (int at = 1; at < text.length() - 1; at++) {
            int escape = text.charAt(at) == '\\' ? "\"\\nrt".indexOf(text.charAt(at + 1)) : -1;
            if (escape >= 0) {
                value.append("\"\\\n\r\t".charAt(escape));
                at++;
            } else if (text.startsWith("\\u", at)
                    && at + 6 < text.length()
                    && text.substring(at + 2, at + 6).chars().allMatch(HexFormat::isHexDigit)) {
                value.append((char) HexFormat.fromHexDigits(text, at + 2, at + 6));
                at += 5;
            } else {
                value.append(text.charAt(at));
            }
        }
        return Surrogates.repair(value.toString());
    }
}
