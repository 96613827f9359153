package io.gossamer.promql.syntax;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses PromQL by precedence climbing. Every method throws {@link QueryException} for invalid input. */
public final class Parser {
    /** Dashboards list every value of a variable in the query. */
    public static final int LENGTH_MAX = 256 * 1024;

    /** Parsing and evaluation recurse, and must fit a stack of 512 KiB. Each operator of a chain is one level. */
    public static final int DEPTH_MAX = 128;

    static final String TOO_DEEP = "the query is nested more than " + DEPTH_MAX + " levels deep";

    private static final long DEFAULT_SUBQUERY_INTERVAL = 60_000;
    private static final Set<String> RESERVED = Set.of("bool", "on", "ignoring", "group_left", "group_right", "atan2");

    private final Lexer lexer;
    private final Steps query;
    private final DurationParser durations;
    private final TypeChecker types;
    private final IdentityHashMap<Expr, Integer> heights = new IdentityHashMap<>();
    private int depth;

    private Parser(String text, Steps query) {
        if (text.length() > LENGTH_MAX) {
            throw new QueryException(
                    QueryException.Kind.INVALID, "the query is longer than " + LENGTH_MAX + " characters");
        }
        this.query = query;
        lexer = new Lexer(text);
        durations = new DurationParser(lexer, query);
        types = new TypeChecker(lexer);
    }

    /** The steps give {@code @ start()}, {@code [step()]} and the like their values. */
    public static Expr parse(String text, Steps query) {
        Parser parser = new Parser(text, query);
        Expr root = parser.binary(0);
        parser.expectEnd();
        parser.types.checkSelectors(root);
        return root;
    }

    /** Parses a selector without modifiers, which may match everything. */
    public static List<Matcher> parseMatchers(String text) {
        Parser parser = new Parser(text, Steps.instant(0));
        Token first = parser.lexer.take();
        if (!first.is("{") && first.kind() != Token.Kind.WORD) {
            throw parser.lexer.unexpected(first, "selector", "a metric name or \"{\"");
        }
        List<Matcher> matchers = parser.selector(first).matchers();
        parser.expectEnd();
        return matchers;
    }

    private void expectEnd() {
        if (lexer.peek().kind() != Token.Kind.END) {
            throw lexer.error(lexer.peek().start(), "unexpected " + lexer.peek().describe());
        }
    }

    private Expr binary(int precedenceMin) {
        int start = lexer.peek().start();
        if (++depth > DEPTH_MAX) {
            throw lexer.error(start, TOO_DEEP);
        }
        Expr left = measured(unary());
        for (Operator operator = Operator.of(lexer.peek());
                operator != null && operator.precedence() >= precedenceMin;
                operator = Operator.of(lexer.peek())) {
            lexer.take();
            boolean bool = lexer.accept("bool");
            Expr.Matching matching = matching();
            Expr right = binary(operator.precedence() + (operator == Operator.POWER ? 0 : 1));
            left = measured(types.binary(lexer.spanFrom(start), operator, left, right, bool, matching));
        }
        depth--;
        return left;
    }

    private Expr measured(Expr node) {
        int height = 1;
        for (Expr child : node.children()) {
            height = Math.max(height, heights.getOrDefault(child, 1) + 1);
        }
        if (height > DEPTH_MAX) {
            throw lexer.error(node.span().start(), TOO_DEEP);
        }
        heights.put(node, height);
        return node;
    }

    private Expr.Matching matching() {
        Expr.Grouping grouping = new Expr.Grouping(true, Set.of());
        Expr.Many many = Expr.Many.NEITHER;
        Set<String> include = Set.of();
        if (lexer.peek().is("on") || lexer.peek().is("ignoring")) {
            grouping = new Expr.Grouping(lexer.take().is("ignoring"), labelList());
            if (lexer.peek().is("group_left") || lexer.peek().is("group_right")) {
                many = lexer.take().is("group_left") ? Expr.Many.LEFT : Expr.Many.RIGHT;
                include = lexer.peek().is("(") ? labelList() : Set.of();
            }
        }
        Double left = null;
        Double right = null;
        while (lexer.isCallOf("fill") || lexer.isCallOf("fill_left") || lexer.isCallOf("fill_right")) {
            Token keyword = lexer.take();
            if ((left != null && !keyword.is("fill_right")) || (right != null && !keyword.is("fill_left"))) {
                throw lexer.error(keyword.start(), "a side may only have one fill value");
            }
            lexer.expect("(", "fill modifier");
            Double value = signedNumber("fill modifier");
            lexer.expect(")", "fill modifier");
            left = keyword.is("fill_right") ? left : value;
            right = keyword.is("fill_left") ? right : value;
        }
        return new Expr.Matching(grouping, many, include, left, right);
    }

    private Set<String> labelList() {
        Set<String> names = new LinkedHashSet<>();
        lexer.expect("(", "label list");
        while (!lexer.accept(")")) {
            names.add(labelName(lexer.take(), "label list"));
            if (!lexer.peek().is(")")) {
                lexer.expect(",", "label list");
            }
        }
        return names;
    }

    private String labelName(Token token, String context) {
        boolean valid = token.kind() == Token.Kind.STRING
                ? Labels.isValidName(token.text())
                : token.kind() == Token.Kind.WORD && Formats.isClassicLabelName(token.text());
        if (!valid) {
            throw lexer.unexpected(token, context, "a label name");
        }
        return token.text();
    }

    private Expr unary() {
        int start = lexer.peek().start();
        if (!lexer.peek().is("-") && !lexer.peek().is("+")) {
            return postfix();
        }
        boolean negative = lexer.take().is("-");
        Expr operand = binary(Operator.POWER.precedence());
        if (operand.type() != ValueType.SCALAR && operand.type() != ValueType.VECTOR) {
            throw lexer.error(start, "unary expression only allowed on expressions of type scalar or instant vector");
        }
        return negative ? new Expr.Negation(lexer.spanFrom(start), operand, operand.type()) : operand;
    }

    private Expr postfix() {
        int start = lexer.peek().start();
        boolean bare = !lexer.peek().is("(");
        Expr node = measured(primary());
        if (bare && node instanceof Expr.Selector) {
            node = modifiers(start, node);
        }
        while (lexer.accept("[")) {
            long range = durations.positive();
            if (lexer.accept(":")) {
                long interval = lexer.peek().is("]") ? DEFAULT_SUBQUERY_INTERVAL : durations.positive();
                lexer.expect("]", "subquery");
                if (node.type() != ValueType.VECTOR) {
                    throw lexer.error(
                            start,
                            "subquery is only allowed on instant vector, got "
                                    + node.type().description());
                }
                node = new Expr.Subquery(lexer.spanFrom(start), node, range, interval, Expr.Shift.NONE);
            } else {
                lexer.expect("]", "range");
                if (!bare || !(node instanceof Expr.Selector selector) || selector.range() > 0) {
                    throw lexer.error(
                            start, "ranges only allowed for vector selectors; a subquery has a colon, as in [5m:]");
                }
                if (!selector.shift().equals(Expr.Shift.NONE)) {
                    throw lexer.error(start, "no offset or @ modifiers allowed before range");
                }
                node = new Expr.Selector(
                        lexer.spanFrom(start), selector.matchers(), range, selector.shift(), selector.edges());
            }
            node = measured(modifiers(start, node));
        }
        if (isModifier(lexer.peek())) {
            throw lexer.error(
                    lexer.peek().start(),
                    lexer.peek().text()
                            + " modifier must be preceded by an instant vector selector or range vector selector or a subquery");
        }
        return node;
    }

    private static boolean isModifier(Token token) {
        return token.is("offset") || token.is("@") || token.is("anchored") || token.is("smoothed");
    }

    /** Applies the modifiers that follow a selector or subquery. */
    private Expr modifiers(int start, Expr node) {
        Long at = null;
        Long offset = null;
        Expr.Edges edges = node instanceof Expr.Selector selector ? selector.edges() : Expr.Edges.PLAIN;
        while (isModifier(lexer.peek())) {
            Token keyword = lexer.take();
            if (keyword.is("offset") ? offset != null : keyword.is("@") ? at != null : edges != Expr.Edges.PLAIN) {
                throw lexer.error(keyword.start(), keyword.text() + " may not be set multiple times");
            } else if (keyword.is("offset")) {
                offset = durations.offset();
            } else if (keyword.is("@")) {
                at = timestamp();
            } else if (node instanceof Expr.Selector) {
                edges = keyword.is("anchored") ? Expr.Edges.ANCHORED : Expr.Edges.SMOOTHED;
            } else {
                throw lexer.error(keyword.start(), keyword.text() + " modifier is not supported for subqueries");
            }
        }
        Expr.Shift shift = new Expr.Shift(at, offset == null ? 0 : offset);
        if (node instanceof Expr.Selector selector) {
            return new Expr.Selector(lexer.spanFrom(start), selector.matchers(), selector.range(), shift, edges);
        }
        Expr.Subquery subquery = (Expr.Subquery) node;
        return new Expr.Subquery(lexer.spanFrom(start), subquery.inner(), subquery.range(), subquery.interval(), shift);
    }

    private long timestamp() {
        Token token = lexer.peek();
        if (lexer.accept("start") || lexer.accept("end")) {
            lexer.expect("(", "@ modifier");
            lexer.expect(")", "@ modifier");
            return token.is("start") ? query.start() : query.end();
        }
        double millis = signedNumber("@ modifier") * 1000;
        if (!(Math.abs(millis) <= Steps.MILLIS_MAX)) {
            throw lexer.error(token.start(), "timestamp out of bounds for @ modifier");
        }
        return Math.round(millis);
    }

    private double signedNumber(String context) {
        boolean negative = lexer.accept("-");
        if (!negative) {
            lexer.accept("+");
        }
        Token token = lexer.take();
        double value = numberOf(token).orElseThrow(() -> lexer.unexpected(token, context, "a number"));
        return negative ? -value : value;
    }

    private static OptionalDouble numberOf(Token token) {
        if (token.kind() == Token.Kind.NUMBER) {
            return OptionalDouble.of(token.number());
        }
        return token.is("inf") || token.is("nan") ? Formats.parse(token.text()) : OptionalDouble.empty();
    }

    private Expr primary() {
        Token token = lexer.take();
        OptionalDouble number = numberOf(token);
        if (number.isPresent()) {
            return new Expr.NumberLiteral(lexer.spanFrom(token.start()), number.getAsDouble());
        }
        if (token.kind() == Token.Kind.STRING) {
            return new Expr.StringLiteral(lexer.spanFrom(token.start()), token.text());
        }
        if (token.is("(")) {
            Expr inner = binary(0);
            lexer.expect(")", "parentheses");
            return inner;
        }
        if (token.is("{")) {
            return selector(token);
        }
        if (token.kind() != Token.Kind.WORD || RESERVED.contains(token.text().toLowerCase(Locale.ROOT))) {
            throw lexer.error(token.start(), "unexpected " + token.describe());
        }
        Aggregator aggregator = Aggregator.of(token.text());
        if (aggregator != null
                && (lexer.peek().is("(")
                        || lexer.peek().is("by")
                        || lexer.peek().is("without"))) {
            Expr.Grouping grouping = grouping();
            List<Expr> arguments = arguments();
            grouping = grouping == null ? grouping() : grouping;
            return types.aggregation(
                    lexer.spanFrom(token.start()),
                    aggregator,
                    arguments,
                    grouping == null ? new Expr.Grouping(false, Set.of()) : grouping);
        }
        if (lexer.peek().is("(")) {
            List<Expr> arguments = arguments();
            return types.call(lexer.spanFrom(token.start()), token.text(), arguments);
        }
        return selector(token);
    }

    private Expr.@Nullable Grouping grouping() {
        return lexer.peek().is("by") || lexer.peek().is("without")
                ? new Expr.Grouping(lexer.take().is("without"), labelList())
                : null;
    }

    private List<Expr> arguments() {
        List<Expr> arguments = new ArrayList<>();
        lexer.expect("(", "arguments");
        if (!lexer.accept(")")) {
            do {
                arguments.add(binary(0));
            } while (lexer.accept(","));
            lexer.expect(")", "arguments");
        }
        return arguments;
    }

    /** The first token, which is the metric's name or an opening brace, has been taken. */
    private Expr.Selector selector(Token first) {
        List<Matcher> matchers = new ArrayList<>();
        boolean named = first.kind() == Token.Kind.WORD;
        if (named) {
            matchers.add(Matcher.equal(Labels.NAME, first.text()));
        }
        if (!named || lexer.accept("{")) {
            while (!lexer.accept("}")) {
                int start = lexer.peek().start();
                Matcher matcher = matcher();
                if (named && matcher.name().equals(Labels.NAME)) {
                    throw lexer.error(start, "metric name must not be set twice");
                }
                matchers.add(matcher);
                if (!lexer.peek().is("}")) {
                    lexer.expect(",", "label matching");
                }
            }
        }
        return new Expr.Selector(lexer.spanFrom(first.start()), matchers, 0, Expr.Shift.NONE, Expr.Edges.PLAIN);
    }

    private Matcher matcher() {
        Token first = lexer.take();
        String name = labelName(first, "label matching");
        for (Matcher.Type type : Matcher.Type.values()) {
            if (lexer.accept(type.symbol())) {
                Token value = lexer.take();
                if (value.kind() != Token.Kind.STRING) {
                    throw lexer.unexpected(value, "label matching", "a quoted string");
                }
                try {
                    return new Matcher(name, type, value.text());
                } catch (IllegalArgumentException invalid) {
                    throw lexer.error(value.start(), String.valueOf(invalid.getMessage()));
                }
            }
        }
        if (first.kind() != Token.Kind.STRING) {
            throw lexer.unexpected(lexer.peek(), "label matching", "one of =, !=, =~ and !~");
        }
        return Matcher.equal(Labels.NAME, name);
    }
}
