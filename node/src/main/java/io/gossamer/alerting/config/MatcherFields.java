package io.gossamer.alerting.config;

import io.gossamer.alerting.match.LabelMatcher;
import io.gossamer.alerting.match.Matchers;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One set of conditions under Alertmanager's three spellings: {@code matchers}, and the older {@code match} and {@code match_re}. */
record MatcherFields(
        ConfigKey<Matchers> matchers, ConfigKey<Map<String, String>> exact, ConfigKey<Map<String, String>> regex) {

    private static final ValueType<Map<String, String>> LABELS = Plurals.map(".{1,128}", 64, Scalars.line());

    /** {@code prefix} is empty, {@code source_} or {@code target_}. */
    static MatcherFields named(String prefix) {
        return new MatcherFields(
                ConfigKey.field(prefix + "matchers", new MatchersType(""), "[]"),
                ConfigKey.field(prefix + "match", LABELS, "{}"),
                ConfigKey.field(prefix + "match_re", LABELS, "{}"));
    }

    Matchers read(ConfigValues values) throws WrongValueException {
        List<LabelMatcher> all = new ArrayList<>(values.get(matchers).all());
        try {
            values.get(exact)
                    .forEach((name, value) -> all.add(new LabelMatcher(name, LabelMatcher.Operator.EQUAL, value)));
            values.get(regex)
                    .forEach((name, value) -> all.add(new LabelMatcher(name, LabelMatcher.Operator.MATCHES, value)));
            return new Matchers(all).requireSatisfiable();
        } catch (IllegalArgumentException wrong) {
            throw values.error(values.isSet(regex) ? regex : exact, String.valueOf(wrong.getMessage()));
        }
    }

    RawValue.Place place(ConfigValues values) {
        return values.place(Stream.of(exact, regex)
                .filter(values::isSet)
                .<ConfigKey<?>>map(key -> key)
                .findFirst()
                .orElse(matchers));
    }
}
