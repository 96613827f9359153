package io.gossamer.notify.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.MustacheException;
import com.samskivert.mustache.Template;
import io.gossamer.config.value.Nearest;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.text.Escape;
import io.gossamer.text.Quotation;
import java.net.URLEncoder;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A compiled Mustache template whose variables are escaped for one channel. Thread-safe. */
public final class MessageTemplate {
    public static final String DEFAULT_TITLE = "{{heading}}";

    /** The title with the cause, for a receiver that shows only one line. */
    public static final String DEFAULT_LINE =
            "{{heading}}{{#firing}}{{#likelyCause}}. {{likelyCause}}{{/likelyCause}}{{/firing}}";

    /** It stands below the title, which states the first alert. A resolution adds one line. */
    public static final String DEFAULT_BODY = """
            {{#alerts}}
            {{^-first}}

            [{{#lapsed}}NOT RECOVERED{{/lapsed}}{{^lapsed}}{{state}}{{/lapsed}}] {{statement}}
            {{/-first}}
            {{#resolved}}
            {{#lapsed}}Closed{{/lapsed}}{{^lapsed}}Ended{{/lapsed}} after {{lasted}}, at {{ended}}: {{resolveReason}}
            {{/resolved}}
            {{#firing}}
            {{#likelyCause}}
            {{likelyCause}}
            {{#opinion}}
            {{opinion}}
            {{/opinion}}

            {{/likelyCause}}
            {{#seen}}
            Seen {{seen}}
            {{/seen}}
            {{#lines}}
            • {{.}}
            {{/lines}}
            {{#asUsual}}
            As usual: {{asUsual}}
            {{/asUsual}}
            {{#also}}
            Also: {{.}}
            {{/also}}
            {{#escalatedFrom}}
            Escalated, because {{escalatedFrom}} did not acknowledge.
            {{/escalatedFrom}}
            Since {{onset}} ({{severity}} {{rule}})
            {{/firing}}
            {{/alerts}}
            {{#more}}
            ... and {{more}} more. In total: {{totals}}
            {{/more}}
            {{#stillFiring}}
            Still firing: {{stillFiring}}
            {{/stillFiring}}
            """;

    /** For a receiver that has no field for the link. */
    public static final String DEFAULT_TEXT = DEFAULT_BODY + "Open in Gossamer (cluster {{cluster}}): {{{link}}}\n";

    /** For a text that stands alone, or below a title that does not state the trouble. */
    public static final String DEFAULT_MESSAGE = DEFAULT_TITLE + "\n" + DEFAULT_TEXT;

    /** The configuration type of a template, which rejects syntax errors and unknown variables. */
    public static final ValueType<String> SOURCE =
            Scalars.of("a Mustache template", MessageTemplate::validated, Scalars::quote);

    private static final Gson JSON = new GsonBuilder().disableHtmlEscaping().create();

    private final Template template;

    public MessageTemplate(String source, UnaryOperator<String> escape) {
        template = Mustache.compiler()
                .defaultValue("")
                .emptyStringIsFalse(true)
                .zeroIsFalse(true)
                .withEscaper(escape::apply)
                .compile(source);
    }

    /** The escaping that keeps a value inside its field in a body of this type. */
    public static UnaryOperator<String> escaperFor(String contentType) {
        String type = contentType.toLowerCase(Locale.ROOT);
        if (type.contains("json")) {
            return text -> {
                String quoted = JSON.toJson(text);
                return quoted.substring(1, quoted.length() - 1);
            };
        }
        if (type.contains("urlencoded")) {
            return MessageTemplate::percentEncode;
        }
        return type.contains("xml") || type.contains("html") ? Escape::html : Escape::lines;
    }

    public static String percentEncode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    public String render(Map<String, ?> variables) {
        return template.execute(variables).strip();
    }

    /** Lists fewer alerts, then less evidence, until the text fits; cuts it only as a last resort. */
    public String render(MessageModel model, int lengthMax) {
        for (int alerts = Math.min(model.size(), lengthMax / 100); alerts > 0; alerts = alerts * 3 / 4) {
            String text = render(model.variables(alerts, alerts > 3 ? 2 : Integer.MAX_VALUE));
            if (text.length() <= lengthMax) {
                return text;
            }
        }
        return Quotation.cut(render(model.variables(1, 1)), lengthMax);
    }

    /** For a field that must not be empty: falls back to the default title if the template produces nothing. */
    public String renderOrTitle(MessageModel model, int lengthMax) {
        String text = render(model, lengthMax);
        return text.isEmpty() ? Quotation.cut(Escape.line(model.heading()), lengthMax) : text;
    }

    /** Returns the source, or throws IllegalArgumentException for a syntax error or an unknown variable. */
    public static String validated(String source) {
        try {
            Mustache.compiler().compile(source).visit(new NameCheck());
            return source;
        } catch (MustacheException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
    }

    /** A mistyped variable would otherwise be an empty gap in a real alert. */
    private static final class NameCheck implements Mustache.Visitor {
        @Override
        public void visitText(String text) {
            // literal text needs no check
        }

        @Override
        public void visitVariable(String name) {
            if (!name.matches("\\.|-first|-last|-index|labels\\..+") && !MessageModel.NAMES.contains(name)) {
                throw new IllegalArgumentException(
                        "unknown variable '" + name + "'" + Nearest.hint(name, MessageModel.NAMES));
            }
        }

        @Override
        public boolean visitInclude(String name) {
            throw new IllegalArgumentException("partials are not supported");
        }

        @Override
        public boolean visitParent(String name) {
            return visitInclude(name);
        }

        @Override
        public boolean visitSection(String name) {
            visitVariable(name);
            return true;
        }

        @Override
        public boolean visitInvertedSection(String name) {
            return visitSection(name);
        }
    }
}
