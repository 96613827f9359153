package io.gossamer.cli.convert;

import io.gossamer.config.RuleFiles;
import io.gossamer.config.value.RawValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Converts rule groups. A rule that does not load is left out alone. */
record RuleConverter(Conversion out) {
    void add(Fields file) {
        file.takeItems("groups").forEach(group -> addGroup(new Fields(group)));
        out.omitRest(file, "");
    }

    private void addGroup(Fields source) {
        String written = source.takeText("name");
        String name = out.uniqueName(RuleFiles.KEY, written);
        Fields group = new Fields(source.place).put("name", name);
        if (!out.accepts(RuleFiles.KEY, group, "group " + written)) {
            return;
        }
        List<RawValue> candidates = source.takeItems("rules");
        out.keepValid(group, source, "group " + written, each -> out.problem(RuleFiles.KEY, each));
        List<RawValue> rules = new ArrayList<>();
        for (RawValue candidate : candidates) {
            Fields rule = new Fields(candidate);
            String what = "rule " + rule.get("alert") + rule.get("record");
            Function<Fields, Optional<String>> check =
                    each -> out.problem(RuleFiles.KEY, group.copy().put("rules", Fields.list(List.of(each.build()))));
            if (check.apply(rule).isPresent()) {
                // An alert without one of its texts is better than none.
                Fields annotations = rule.takeFields("annotations");
                Optional<String> problem = check.apply(rule);
                if (problem.isPresent()) {
                    out.omit(rule.place, what, problem.get());
                    continue;
                }
                rule.put(
                        "annotations",
                        out.keepValid(
                                        new Fields(rule.place),
                                        annotations,
                                        what,
                                        texts -> check.apply(rule.copy().put("annotations", texts.build())))
                                .build());
            }
            rules.add(rule.build());
        }
        if (!rules.isEmpty()) {
            out.add(RuleFiles.KEY, group.put("rules", Fields.list(rules)));
            if (!name.equals(written)) {
                out.notes.add("The group " + written + " of " + source.place.where() + " is now " + name
                        + ", because another has its name.");
            }
        }
    }
}
