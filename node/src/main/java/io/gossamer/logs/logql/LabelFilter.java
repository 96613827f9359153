package io.gossamer.logs.logql;

import io.gossamer.promql.model.Matcher;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Parses a label filter. As the language's documentation says, {@code and} and {@code or} apply from left to right. */
record LabelFilter(QueryText in, LogPipeline pipeline) {
    Stage parse(int depth) {
        in.checkDepth(depth);
        Stage all = operand(depth);
        while (true) {
            Stage left = all;
            if (in.acceptWord("or")) {
                Stage right = operand(depth);
                all = line -> left.apply(line) || right.apply(line);
            } else if (in.acceptWord("and")
                    || in.accept(",")
                    || in.at("(")
                    || !in.peekName().isEmpty()) {
                Stage right = operand(depth);
                all = line -> left.apply(line) && right.apply(line);
            } else {
                return all;
            }
        }
    }

    private Stage operand(int depth) {
        if (in.accept("(")) {
            Stage inner = parse(depth + 1);
            in.expect(")");
            return inner;
        }
        String name = in.name();
        int start = in.start();
        if (SearchStages.NAMES.contains(name)) {
            throw in.error(start, name + " needs a stage of its own");
        }
        pipeline.labelsRead.add(name);
        String operator = in.acceptAny("=~", "!~", "==", "!=", ">=", "<=", "=", ">", "<");
        boolean equality = operator.equals("=") || operator.equals("!=");
        if (operator.isEmpty()) {
            throw in.unexpected("a comparison");
        }
        if (operator.endsWith("~") || (equality && in.atString())) {
            in.moveTo(start);
            Matcher matcher = PipelineParser.matcher(in, name);
            return line -> matcher.matches(line.get(name));
        }
        in.countCondition();
        if (equality && in.acceptWord("ip")) {
            IpRange range = IpRange.parse(in);
            return line -> line.hasFailed()
                    || (!line.get(name).isEmpty() && range.occursIn(line.get(name)) == operator.equals("="));
        }
        return comparison(name, operator);
    }

    private Stage comparison(String name, String operator) {
        int start = in.start();
        String literal = in.quantity();
        Conversion conversion = Stream.of(Conversion.values())
                .filter(each -> each.parse(literal).isPresent())
                .findFirst()
                .orElseThrow(
                        () -> in.error(
                                start,
                                "expected a number, a duration such as 250ms or a size such as 20KB; compare text as in level=\"error\""));
        double bound = conversion.parse(literal).orElseThrow();
        boolean unequal = operator.equals("!=");
        boolean below = unequal || operator.startsWith("<");
        boolean above = unequal || operator.startsWith(">");
        boolean equal = !unequal && operator.endsWith("=");
        return line -> {
            String text = line.get(name);
            if (text.isEmpty()) {
                return false;
            }
            OptionalDouble parsed = conversion.parse(text);
            if (parsed.isEmpty()) {
                line.fail("LabelFilterErr", conversion.problem(name, text));
                return true;
            }
            double value = parsed.getAsDouble();
            return value < bound ? below : value > bound ? above : value == bound ? equal : unequal;
        };
    }
}
