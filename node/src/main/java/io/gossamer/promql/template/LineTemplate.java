package io.gossamer.promql.template;

import io.gossamer.promql.model.Labels;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A template of LogQL, whose cursor is a line's labels. It has the rules' functions and the caller's. Throws {@link IllegalArgumentException}. */
public final class LineTemplate {
    /** The functions that return what is being formatted. */
    static final String LINE = "__line__";

    static final String TIME = "__timestamp__";

    private final Map<String, TemplateFunction> functions = new HashMap<>(TemplateFunctions.ALL);
    private final List<Node> nodes;

    public LineTemplate(String text, Map<String, TemplateFunction> more) {
        functions.putAll(more);
        List.of("query", "first", "label", "value", "sortByLabel").forEach(functions::remove);
        List.of(LINE, TIME).forEach(name -> functions.put(name, new TemplateFunction(0, 0, none -> name)));
        nodes = new TemplateParser(text, functions, List.of("$")).parse();
    }

    public String expand(Labels labels, String line, Instant time) {
        return new Expansion(functions, labels, line, time).run(nodes);
    }

    /** A value as a template prints it. */
    public static String text(Object value) {
        return GoFormat.text(value);
    }

    /** As the function {@code reReplaceAll}. */
    public static String replaceAll(String regex, String replacement, String text) {
        return TemplateFunctions.replaceAll(TemplateFunctions.regex(regex), replacement, text);
    }
}
