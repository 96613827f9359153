package io.gossamer.logs.logql;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.gossamer.storage.trace.internal.LogText;
import io.gossamer.storage.trace.internal.Needle;
import io.gossamer.text.Regexes;
import java.util.List;
import java.util.Objects;

/** The parser {@code regexp}. */
final class RegexpStage implements Stage {
    private final Pattern pattern;
    private final List<List<Needle>> required;

    RegexpStage(String regex) {
        pattern = Regexes.compile("(?-s)" + regex);
        required = RegexLiterals.of(regex);
        if (pattern.namedGroups().isEmpty()) {
            throw new IllegalArgumentException("regexp needs a named group, such as (?P<status>\\d+)");
        }
    }

    @Override
    public boolean apply(LogLine line) {
        if (!line.mayContain(required)) {
            return true;
        }
        Matcher match = pattern.matcher(line.text());
        if (match.find()) {
            pattern.namedGroups()
                    .forEach((name, group) ->
                            line.extract(LogText.labelName(name), Objects.requireNonNullElse(match.group(group), "")));
        }
        return true;
    }
}
