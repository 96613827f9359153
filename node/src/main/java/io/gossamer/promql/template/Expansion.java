package io.gossamer.promql.template;

import io.gossamer.promql.model.Labels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** One run of a template. Values are strings, longs, doubles, booleans, times, labels, samples and lists of samples. */
final class Expansion {
    /** Bounds nested ranges that print nothing. */
    private static final int STEPS_MAX = 20_000;

    private final Function<String, List<Template.Sample>> query;
    private final Map<String, TemplateFunction> functions;
    private final StringBuilder out = new StringBuilder();

    /** The innermost last. */
    private final List<Map.Entry<String, Object>> variables = new ArrayList<>();

    private int steps;

    Expansion(Template.Sample sample, Labels external, Template.Context context) {
        this.query = context.query();
        functions = TemplateFunctions.ALL;
        declare("$externalLabels", external);
        declare("$externalURL", context.externalUrl());
        declare("$", sample);
        declare(".", sample);
        declare("$labels", sample.labels());
        declare("$value", sample.value());
    }

    Expansion(Map<String, TemplateFunction> functions, Labels labels, String line, Instant time) {
        this.functions = functions;
        query = text -> List.of();
        declare("$", labels);
        declare(".", labels);
        declare(LineTemplate.LINE, line);
        declare(LineTemplate.TIME, time);
    }

    String run(List<Node> nodes) {
        print(nodes, variables.size());
        return out.toString();
    }

    /** Then forgets all but the first {@code scope} variables. */
    private void print(List<Node> nodes, int scope) {
        for (Node node : nodes) {
            if (node instanceof Node.Block block) {
                run(block);
            } else if (out.append(GoFormat.text(value(node))).length() > Template.LENGTH_MAX) {
                Template.limited(out.toString());
            }
        }
        variables.subList(scope, variables.size()).clear();
    }

    private void run(Node.Block block) {
        int scope = variables.size();
        Object value = value(block.value());
        Map<Object, Object> items = new LinkedHashMap<>();
        if (!block.keyword().equals("range")) {
            items.putAll(TemplateFunctions.isTrue(value) ? Map.of("", value) : Map.of());
        } else if (value instanceof Labels labels) {
            items.putAll(labels.toMap());
        } else {
            TemplateFunctions.samples(value).forEach(sample -> items.put((long) items.size(), sample));
        }
        items.forEach((key, item) -> {
            block.variables().forEach(name -> declare(name, item));
            if (block.variables().size() == 2) {
                declare(block.variables().get(0), key);
            }
            if (!block.keyword().equals("if")) {
                declare(".", item);
            }
            print(block.body(), scope);
        });
        if (items.isEmpty()) {
            block.variables().forEach(name -> declare(name, value));
            print(block.otherwise(), scope);
        }
    }

    private Object value(Node node) {
        if (++steps > STEPS_MAX) {
            throw new IllegalArgumentException("the template takes more than " + STEPS_MAX + " steps");
        }
        if (node instanceof Node.Variable variable) {
            return variables.get(find(variable.name())).getValue();
        } else if (node instanceof Node.Field field) {
            return field(value(field.of()), field.name());
        } else if (node instanceof Node.Call call) {
            return call(call);
        } else if (node instanceof Node.Assignment assignment) {
            Object value = value(assignment.value());
            if (assignment.declares()) {
                declare(assignment.variable(), value);
            } else {
                variables.set(find(assignment.variable()), Map.entry(assignment.variable(), value));
            }
            return "";
        }
        return ((Node.Constant) node).value();
    }

    private Object call(Node.Call call) {
        String name = call.function();
        if (name.equals(LineTemplate.LINE) || name.equals(LineTemplate.TIME)) {
            return value(new Node.Variable(name));
        }
        List<Object> arguments = new ArrayList<>();
        for (Node argument : call.arguments()) {
            Object value = value(argument);
            arguments.add(value);
            if (name.equals(TemplateFunctions.isTrue(value) ? "or" : "and")) {
                break;
            }
        }
        Object result = Objects.requireNonNull(functions.get(name)).body().apply(arguments);
        if (result instanceof String text) {
            return name.equals("query") ? query.apply(text) : Template.limited(text);
        }
        return result;
    }

    private Object field(Object of, String name) {
        if (of instanceof Labels labels) {
            return labels.get(name);
        }
        if (!(of instanceof Template.Sample sample)) {
            throw new IllegalArgumentException("only labels and samples have fields such as " + name);
        }
        return switch (name) {
            case "Labels" -> sample.labels();
            case "Value" -> sample.value();
            case "ExternalLabels" -> value(new Node.Variable("$externalLabels"));
            case "ExternalURL" -> value(new Node.Variable("$externalURL"));
            default -> throw new IllegalArgumentException("a sample has no field " + name);
        };
    }

    private void declare(String name, Object value) {
        variables.add(Map.entry(name, value));
    }

    private int find(String name) {
        int index = variables.size() - 1;
        while (!variables.get(index).getKey().equals(name)) {
            index--;
        }
        return index;
    }
}
