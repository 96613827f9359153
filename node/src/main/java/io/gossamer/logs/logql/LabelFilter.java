package io.gossamer.logs.logql;

import io.gossamer.promql.model.Matcher;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * Parses a label filter by Loki's grammar: {@code and} binds more tightly than {@code or}, and a comma or a space joins a comparison to all that
 * follows it. Releases up to 0.6 go from left to right, so the pipeline's text gets parentheses wherever the two differ.
 */
record LabelFilter(QueryText in, LogPipeline pipeline) {
    Stage parse(int depth) {
        in.checkDepth(depth);
        return pipeline.leftToRight ? fromLeftToRight(depth) : alternatives(depth, false);
    }

    /** @param joined whether a comma or a space comes before them */
    private Stage alternatives(int depth, boolean joined) {
        int start = in.start();
        Stage first = conjunction(depth, false);
        if (!in.acceptWord("or")) {
            return first;
        }
        Stage any = first;
        do {
            any = either(any, conjunction(depth, true));
        } while (in.acceptWord("or"));
        if (joined) {
            in.enclose(start);
        }
        return any;
    }

    private Stage conjunction(int depth, boolean afterOr) {
        int start = in.start();
        Stage all = operand(depth);
        boolean several = false;
        for (; in.acceptWord("and"); several = true) {
            all = both(all, operand(depth));
        }
        if (acceptJoin()) {
            all = both(all, alternatives(depth, true));
            several = true;
        }
        if (several && afterOr) {
            in.enclose(start);
        }
        return all;
    }

    private Stage fromLeftToRight(int depth) {
        Stage all = operand(depth);
        while (true) {
            if (in.acceptWord("or")) {
                all = either(all, operand(depth));
            } else if (in.acceptWord("and") || acceptJoin()) {
                all = both(all, operand(depth));
            } else {
                return all;
            }
        }
    }

    private boolean acceptJoin() {
        return in.accept(",")
                || in.at("(")
                || !(in.peekName().isEmpty() || in.peekName().equalsIgnoreCase("or"));
    }

    private static Stage either(Stage left, Stage right) {
        return line -> left.apply(line) || right.apply(line);
    }

    private static Stage both(Stage left, Stage right) {
        return line -> left.apply(line) && right.apply(line);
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
