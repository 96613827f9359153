package io.gossamer.traceql;

import io.gossamer.proto.TraceQlFieldsReply.Field;
import io.gossamer.proto.TraceQlValue;
import io.gossamer.telemetry.spans.CallVerdicts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Completes one field's values, or the names of fields, by way of metrics queries that nodes can answer alone. */
public final class Completion {
    /** A string, or in group 1 a comparison whose value is still to be typed. */
    private static final Pattern UNFINISHED = Pattern.compile(
            "\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*+`|(?<=[\\s{(&|])([\\w.:/-]++\\s*+[=!<>~]{1,2}+\\s*+)(?=[})]|&&|\\|\\|)");

    private final Expression field;

    /** Throws {@link TraceQlException} unless this is an attribute or an intrinsic. */
    public Completion(String field) {
        this.field = Query.parseField(field);
    }

    /** A query whose comparison has every field of the spans that may match a filter, which can be empty. */
    public static Query fieldsQuery(String filter) {
        return Query.parse("{" + condition(filter) + "} | compare({false})");
    }

    /** The intrinsics, then the attributes among the fields that {@link #fieldsQuery} found. */
    public static List<Field> fields(List<String> found) {
        List<Field> fields = new ArrayList<>();
        Stream.of(Intrinsic.values())
                .flatMap(intrinsic -> intrinsic.names().stream())
                .forEach(name -> fields.add(Field.newBuilder()
                        .setField(name)
                        .setScope("intrinsic")
                        .setKey(name)
                        .build()));
        for (String name : found) {
            if (name.length() <= Query.LENGTH_MAX && Query.parseField(name) instanceof Attribute attribute) {
                fields.add(Field.newBuilder()
                        .setField(name)
                        .setScope(attribute.scope().prefix)
                        .setKey(attribute.key())
                        .build());
            }
        }
        return fields;
    }

    /** The field's values, unless they must be read from spans. */
    public Optional<List<TraceQlValue>> fixedValues() {
        Stream<?> values;
        if (field == Intrinsic.STATUS || field == Intrinsic.KIND) {
            values = Stream.of(Keyword.values()).filter(keyword -> keyword.type == field.type());
        } else if (field == Intrinsic.VERDICT || field == Intrinsic.TRACE_VERDICT) {
            values = Stream.of(CallVerdicts.NETWORK, CallVerdicts.APPLICATION, CallVerdicts.UNKNOWN);
        } else if (field == Intrinsic.CAUSE) {
            values = Stream.of(
                    "delay",
                    "loss",
                    "down",
                    "distance",
                    "congestion",
                    "capacity",
                    "proxy",
                    "messaging",
                    "server",
                    "downstream",
                    "host",
                    "unmeasured",
                    "inconclusive");
        } else if (field.type() == Type.DURATION || !Plan.isLocal(source())) {
            values = Stream.empty();
        } else {
            return Optional.empty();
        }
        return Optional.of(values.map(value -> Values.describe(field, value)).toList());
    }

    /** A query that has a series for each value of the field. */
    public Query valuesQuery(String filter) {
        String roots = source().equals(field) ? "" : " && nestedSetParent < 0";
        return Query.parse("{(" + condition(filter) + ") && " + source() + " != nil" + roots
                + "} | count_over_time() by(" + source() + ")");
    }

    /** A search that selects this field, if the field belongs to a trace's root and the filter may be met by other spans. */
    public Optional<Query> rootSearch(String filter) {
        String condition = source().equals(field) ? "true" : condition(filter);
        return condition.equals("true")
                ? Optional.empty()
                : Optional.of(Query.parse("{" + condition + "} | by(" + field + ")"));
    }

    /** The span field that has the values. */
    private Expression source() {
        return field == Intrinsic.ROOT_NAME
                ? Intrinsic.NAME
                : field == Intrinsic.ROOT_SERVICE ? Attribute.SERVICE : field;
    }

    private static String condition(String filter) {
        String finished = UNFINISHED.matcher(filter).replaceAll(match -> match.group(1) == null ? "$0" : "true");
        return filter.isBlank()
                ? "true"
                : Query.parse(finished).resultCondition().toString();
    }

    @Override
    public String toString() {
        return field.toString();
    }
}
