package io.gossamer.promql.template;

import io.gossamer.promql.model.Labels;
import java.util.List;
import java.util.function.Function;

/** A parsed label or annotation. Immutable. */
public final class Template {
    /** Of the result, and of every text on the way to it. */
    public static final int LENGTH_MAX = 16_384;

    private final List<Node> nodes;
    private final Labels external;

    /** A series and its value. */
    public record Sample(Labels labels, double value) {}

    /**
     * What a template reads besides its sample.
     *
     * @param query runs PromQL, or throws {@link IllegalArgumentException}
     */
    public record Context(Function<String, List<Sample>> query, String externalUrl) {}

    private Template(List<Node> nodes, Labels external) {
        this.external = external;
        this.nodes = nodes;
    }

    /** Throws {@link IllegalArgumentException}, which names what is wrong or not supported. */
    public static Template parse(String text, Labels externalLabels) {
        return new Template(
                new TemplateParser(
                                text,
                                TemplateFunctions.ALL,
                                List.of("$", "$labels", "$value", "$externalLabels", "$externalURL"))
                        .parse(),
                externalLabels);
    }

    /** As in Prometheus, a failure becomes the text, so that the alert still fires. */
    public String expand(Sample sample, Context context) {
        try {
            return new Expansion(sample, external, context).run(nodes);
        } catch (IllegalArgumentException failed) {
            return "<error expanding template: " + failed.getMessage() + ">";
        }
    }

    static String limited(String text) {
        if (text.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("the text is longer than " + LENGTH_MAX + " characters");
        }
        return text;
    }
}
