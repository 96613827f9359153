package io.gossamer.promql.template;

import io.gossamer.config.value.Nearest;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Parser;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses one template, and checks the names of its functions and variables. */
final class TemplateParser {
    /** Each stage of a pipeline and each field counts as a level. */
    private static final int DEPTH_MAX = 64;

    private static final Pattern SPACE = Pattern.compile("\\s*+");
    private static final Pattern OPEN = Pattern.compile("\\{\\{(-\\s)?");
    private static final Pattern CLOSE = Pattern.compile("(?<=\\s)-}}\\s*+|}}");
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/");
    private static final Pattern KEYWORD = Pattern.compile("(?:if|with|range|else|end)\\b");
    private static final Pattern CHAINED = Pattern.compile("(?:if|with)\\b");
    private static final Pattern TARGETS = Pattern.compile("(\\$\\w*+)\\s*+(?:,\\s*+(\\$\\w*+)\\s*+)?(:?=)");
    private static final Pattern NAME = Pattern.compile("(?!true\\b|false\\b)[A-Za-z_]\\w*+");
    private static final Pattern TRUTH = Pattern.compile("(?:true|false)\\b");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\w*+");
    private static final Pattern FIELD = Pattern.compile("\\.([\\p{L}_][\\p{L}\\w]*+)");
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][-+]?\\d++)?(?![\\w.])");
    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|`[^`]*+`");
    private static final Pattern COMMAND_END = Pattern.compile("(?=[|)]|-?}}|\\z)");

    private final String text;
    private final Matcher match;
    private final List<String> variables;
    private final Map<String, TemplateFunction> functions;
    private int position;

    /** What ended the last list: "else", "end", or "" for the end of the text. */
    private String terminator = "";

    TemplateParser(String text, Map<String, TemplateFunction> functions, List<String> variables) {
        this.functions = functions;
        this.variables = new ArrayList<>(variables);
        this.text = Template.limited(text);
        match = SPACE.matcher(text).useTransparentBounds(true);
    }

    List<Node> parse() {
        List<Node> nodes = list(0);
        if (!terminator.isEmpty()) {
            throw error("unexpected {{" + terminator + "}}");
        }
        return nodes;
    }

    private List<Node> list(int depth) {
        List<Node> nodes = new ArrayList<>();
        for (int open = text.indexOf("{{", position); open >= 0; open = text.indexOf("{{", position)) {
            String before = text.substring(position, open);
            position = open;
            nodes.add(new Node.Constant(take(OPEN) && match.group(1) != null ? before.stripTrailing() : before));
            if (next(COMMENT)) {
                close();
            } else if (!next(KEYWORD)) {
                nodes.add(action(depth));
            } else if (match.group().startsWith("e")) {
                terminator = match.group();
                return nodes;
            } else {
                nodes.add(block(match.group(), depth + 1));
            }
        }
        nodes.add(new Node.Constant(text.substring(position)));
        position = text.length();
        terminator = "";
        return nodes;
    }

    private Node action(int depth) {
        boolean assigns = next(TARGETS);
        List<String> targets = assigns ? targets(1) : List.of();
        boolean declares = assigns && match.group(3).equals(":=");
        Node value = pipeline(depth);
        close();
        if (declares) {
            variables.addAll(targets);
        }
        return assigns ? new Node.Assignment(known(targets.get(0)), declares, value) : value;
    }

    private Node block(String keyword, int depth) {
        int outerVariables = variables.size();
        List<String> targets = next(TARGETS) ? targets(keyword.equals("range") ? 2 : 1) : List.of();
        if (!targets.isEmpty() && match.group(3).equals("=")) {
            throw error("'=' is not supported in {{" + keyword + "}}; use ':='");
        }
        Node value = pipeline(depth);
        close();
        variables.addAll(targets);
        int ownVariables = variables.size();
        List<Node> body = list(depth);
        variables.subList(ownVariables, variables.size()).clear();
        List<Node> otherwise = List.of();
        boolean chained = terminator.equals("else") && next(CHAINED);
        if (chained) {
            otherwise = List.of(block(match.group(), depth + 1));
        } else if (terminator.equals("else")) {
            close();
            otherwise = list(depth);
        }
        if (!terminator.equals("end")) {
            throw error("{{" + keyword + "}} has no {{end}}");
        }
        if (!chained) {
            close();
        }
        variables.subList(outerVariables, variables.size()).clear();
        return new Node.Block(keyword, targets, value, body, otherwise);
    }

    private List<String> targets(int max) {
        if (match.group(2) != null && max < 2) {
            throw error("only {{range}} declares two variables");
        }
        return match.group(2) == null ? List.of(match.group(1)) : List.of(match.group(1), match.group(2));
    }

    private Node pipeline(int depth) {
        int level = deeper(depth);
        Node value = next(NAME) ? call(match.group(), level, List.of()) : operand(level);
        while (next("|")) {
            if (!next(NAME)) {
                throw error("expected a function after '|'");
            }
            level = deeper(level);
            value = call(match.group(), level, List.of(value));
        }
        return value;
    }

    private Node call(String function, int depth, List<Node> piped) {
        TemplateFunction definition = functions.get(function);
        if (definition == null) {
            throw error("'" + function + "' is not supported" + Nearest.hint(function, functions.keySet()));
        }
        List<Node> arguments = new ArrayList<>();
        while (!next(COMMAND_END)) {
            arguments.add(operand(depth));
        }
        arguments.addAll(piped);
        if (arguments.size() < definition.argumentsMin() || arguments.size() > definition.argumentsMax()) {
            throw error("wrong number of arguments for " + function);
        }
        return new Node.Call(function, arguments);
    }

    private Node operand(int depth) {
        Node value;
        if (next(STRING)) {
            return new Node.Constant(unquote(match.group()));
        } else if (next(NUMBER)) {
            String number = match.group();
            return number.matches("[-+]?\\d{1,18}")
                    ? new Node.Constant(Long.valueOf(number))
                    : new Node.Constant(Double.valueOf(number));
        } else if (next(TRUTH)) {
            return new Node.Constant(Boolean.valueOf(match.group()));
        } else if (next(VARIABLE)) {
            value = new Node.Variable(known(match.group()));
        } else if (next(FIELD)) {
            value = new Node.Field(new Node.Variable("."), match.group(1));
        } else if (next(".")) {
            return new Node.Variable(".");
        } else if (next("(")) {
            value = pipeline(depth);
            if (!next(")")) {
                throw error("expected ')'");
            }
        } else if (next(NAME)) {
            TemplateFunction function = functions.get(match.group());
            if (function == null || function.argumentsMax() > 0) {
                throw error("'" + match.group() + "' is not supported as an argument");
            }
            value = new Node.Call(match.group(), List.of());
        } else {
            throw error("expected a value");
        }
        for (int level = depth; take(FIELD); level = deeper(level)) {
            value = new Node.Field(value, match.group(1));
        }
        return value;
    }

    /** PromQL has Go's string literals. */
    private String unquote(String literal) {
        try {
            return ((Expr.StringLiteral) Parser.parse(literal, Steps.instant(0))).value();
        } catch (QueryException invalid) {
            throw error("invalid escape in a string");
        }
    }

    private String known(String variable) {
        if (!variables.contains(variable)) {
            throw error("undefined variable " + variable);
        }
        return variable;
    }

    private int deeper(int depth) {
        if (depth >= DEPTH_MAX) {
            throw error("nested deeper than " + DEPTH_MAX + " levels");
        }
        return depth + 1;
    }

    private void close() {
        if (!next(CLOSE)) {
            throw error("expected '}}'");
        }
    }

    private boolean next(String symbol) {
        take(SPACE);
        boolean found = text.startsWith(symbol, position);
        position += found ? symbol.length() : 0;
        return found;
    }

    private boolean next(Pattern token) {
        take(SPACE);
        return take(token);
    }

    private boolean take(Pattern token) {
        boolean found = match.usePattern(token).region(position, text.length()).lookingAt();
        position = found ? match.end() : position;
        return found;
    }

    private IllegalArgumentException error(String message) {
        return new IllegalArgumentException("template error at character " + (position + 1) + ": " + message);
    }
}
