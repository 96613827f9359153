package io.gossamer.alerting.config;

import io.gossamer.alerting.match.Matchers;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Matchers as a text, a list of texts, or a mapping from label to value. */
final class MatchersType implements ValueType<Matchers> {
    private final String defaultLabel;

    /** A text without an operator is a value of {@code defaultLabel}, unless that is empty. */
    MatchersType(String defaultLabel) {
        this.defaultLabel = defaultLabel;
    }

    @Override
    public Matchers read(RawValue raw) throws WrongValueException {
        List<String> texts = new ArrayList<>();
        if (raw instanceof RawValue.Mapping mapping) {
            for (Map.Entry<String, RawValue> field : mapping.fields().entrySet()) {
                // YAML reads an unquoted {a=b} as a key without a value.
                texts.add(field.getKey()
                        + (field.getValue() instanceof RawValue.Nothing
                                ? ""
                                : "=" + Scalars.line().read(field.getValue())));
            }
        } else {
            for (RawValue item : raw instanceof RawValue.Sequence sequence ? sequence.items() : List.of(raw)) {
                String text = Scalars.line().read(item);
                texts.add(defaultLabel.isEmpty() || text.matches(".*[=~].*") ? text : defaultLabel + "=" + text);
            }
        }
        // Targets select nodes with tag=KEY=VALUE; accept the same spelling.
        texts.replaceAll(text -> text.replaceFirst("^tag=(?=[\\w.-]+=)", ""));
        try {
            return Matchers.parse(texts).requireSatisfiable();
        } catch (IllegalArgumentException wrong) {
            throw new WrongValueException(raw, String.valueOf(wrong.getMessage()));
        }
    }

    @Override
    public String show(Matchers matchers) {
        return matchers.texts().stream().map(Scalars::quote).toList().toString();
    }

    @Override
    public String describe() {
        return "matchers such as [severity=critical, node=~\"db.*\"]";
    }
}
