package io.gossamer.alerting.config;

import io.gossamer.alerting.match.Matchers;
import io.gossamer.alerting.route.InhibitRule;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import java.util.ArrayList;
import java.util.List;

/** Reads inhibit rules in Alertmanager's format. */
final class InhibitRuleSchema {

    private static final String KEY = "alerting.inhibit_rules";
    private static final MatcherFields SOURCE = MatcherFields.named("source_");
    private static final MatcherFields TARGET = MatcherFields.named("target_");
    private static final ConfigKey<List<String>> EQUAL = ConfigKey.field("equal", Plurals.list(Scalars.line()), "[]");
    private static final ConfigKey<String> NAME = ConfigKey.field("name", Scalars.line());

    static final ValueType<List<ConfigValues>> TYPE = Plurals.list(ConfigValues.mapping(
            NAME,
            SOURCE.matchers(),
            SOURCE.exact(),
            SOURCE.regex(),
            TARGET.matchers(),
            TARGET.exact(),
            TARGET.regex(),
            EQUAL));

    private InhibitRuleSchema() {}

    static List<InhibitRule> bind(List<ConfigValues> entries, MatcherCheck check) throws WrongValueException {
        List<InhibitRule> rules = new ArrayList<>();
        for (ConfigValues entry : entries) {
            Matchers source = check.read(SOURCE, entry, KEY);
            if (source.all().isEmpty()) {
                throw entry.error(SOURCE.matchers(), "is required; without it, any alert would mute the targets");
            }
            check.labels(entry.get(EQUAL), entry.place(EQUAL), KEY);
            rules.add(new InhibitRule(source, check.read(TARGET, entry, KEY), entry.get(EQUAL)));
        }
        return rules;
    }
}
