package io.gossamer.logs.logql;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Matcher;
import io.gossamer.text.Escape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Parses one selector and its stages. Throws {@link QueryException}. */
final class PipelineParser {
    final LogPipeline pipeline = new LogPipeline();
    private final QueryText in;

    PipelineParser(QueryText in) {
        this.in = in;
    }

    LogPipeline logQuery() {
        int open = selector();
        stages();
        if (in.at("|") || in.at("[")) {
            throw in.error(
                    in.start(), "unwrap and ranges belong in a function such as sum_over_time(...) or rate(...)");
        }
        for (; open > 0; open--) {
            in.expect(")");
        }
        return pipeline;
    }

    /** Returns how many parentheses were opened before it. */
    int selector() {
        int open = 0;
        while (in.accept("(")) {
            in.checkDepth(++open);
        }
        in.expect("{");
        if (!in.at("}")) {
            do {
                pipeline.addMatcher(matcher(in, in.name()));
            } while (in.accept(","));
        }
        in.expect("}");
        return open;
    }

    static Matcher matcher(QueryText in, String name) {
        in.countCondition();
        for (Matcher.Type type :
                List.of(Matcher.Type.REGEX, Matcher.Type.NOT_REGEX, Matcher.Type.NOT_EQUAL, Matcher.Type.EQUAL)) {
            if (in.accept(type.symbol())) {
                return in.string(value -> new Matcher(name, type, value));
            }
        }
        throw in.unexpected("one of =, !=, =~ and !~");
    }

    /** Stops before {@code | unwrap}. */
    void stages() {
        while (true) {
            int start = in.start();
            String operator = in.acceptAny("|=", "|~", "|>", "!=", "!~", "!>", "|");
            if (operator.isEmpty() || (operator.equals("|") && in.peekName().equals("unwrap"))) {
                in.moveTo(start);
                return;
            }
            pipeline.stages.add(operator.equals("|") ? stage() : LineFilter.parse(in, operator, pipeline));
            pipeline.stagesText.append(' ').append(in.enclosedSince(start));
        }
    }

    private Stage stage() {
        int start = in.start();
        String name = in.at("(") ? "" : in.name();
        // A label may have the name of a stage. "| json != ..." is a parser and a line filter, though.
        boolean takesNoArgument =
                Set.of("json", "logfmt", "unpack", "decolorize").contains(name);
        if (name.isEmpty() || in.at("=") || in.at("<") || in.at(">") || (in.at("!") && !takesNoArgument)) {
            if (SearchStages.NAMES.contains(name)) {
                return SearchStages.parse(in, name, pipeline);
            }
            in.moveTo(start);
            return new LabelFilter(in, pipeline).parse(0);
        }
        in.countCondition();
        pipeline.rewritesLine |= Set.of("line_format", "unpack", "decolorize").contains(name);
        return switch (name) {
            case "json" -> new JsonStage(parameters(JsonStage::path), false);
            case "unpack" -> new JsonStage(Map.of(), true);
            case "logfmt" -> logfmt();
            case "pattern" -> in.string(LinePattern::parser);
            case "regexp" -> in.string(RegexpStage::new);
            case "decolorize" -> FormatStages::decolorize;
            case "line_format" -> FormatStages.lineFormat(in, pipeline);
            case "label_format" -> FormatStages.labelFormat(in, pipeline);
            case "drop", "keep" -> FormatStages.dropOrKeep(in, name.equals("keep"), pipeline);
            default ->
                throw in.error(
                        start,
                        "the stage " + Formats.quote(Escape.truncate(name, 64))
                                + " is not supported; use json, logfmt, pattern, regexp, unpack, decolorize, line_format, label_format, drop, keep, or compare a label");
        };
    }

    private Stage logfmt() {
        boolean strict = false;
        while (in.at("--")) {
            String flag = in.acceptAny("--strict", "--keep-empty");
            if (flag.isEmpty()) {
                throw in.unexpected("--strict or --keep-empty");
            }
            strict |= flag.equals("--strict");
        }
        return new LogfmtStage(parameters(key -> key), strict);
    }

    /** A list such as {@code a, b="c"}, which may be empty. */
    private <T> Map<String, T> parameters(Function<String, T> compiler) {
        Map<String, T> byLabel = new LinkedHashMap<>();
        if (!in.peekName().isEmpty()) {
            do {
                in.countCondition();
                String label = in.name();
                byLabel.put(label, in.accept("=") ? in.string(compiler) : compiler.apply(label));
            } while (in.accept(","));
        }
        return byLabel;
    }
}
