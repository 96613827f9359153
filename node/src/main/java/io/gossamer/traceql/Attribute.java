package io.gossamer.traceql;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.SpanView;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An attribute in a query, such as {@code span.http.route}. */
record Attribute(Scope scope, String key) implements Expression {
    static final Attribute SERVICE = new Attribute(Scope.RESOURCE, Attributes.SERVICE_NAME);

    /** These end a name that is not quoted. */
    private static final String DELIMITERS = "{}()=~!<>&|^,\"`";

    enum Scope {
        SPAN("span"),
        RESOURCE("resource"),
        EVENT("event"),
        LINK("link"),
        INSTRUMENTATION("instrumentation"),
        /** The first of the others that has the key. */
        ANY("");

        static final List<Scope> NAMED = List.of(SPAN, RESOURCE, EVENT, LINK, INSTRUMENTATION);

        final String prefix;

        Scope(String prefix) {
            this.prefix = prefix;
        }
    }

    static boolean isNameCharacter(int character) {
        return character > ' ' && !Character.isWhitespace(character) && DELIMITERS.indexOf(character) < 0;
    }

    @Nullable
    Object read(SpanView span) {
        return read(scope, span);
    }

    private @Nullable Object read(Scope in, SpanView span) {
        return switch (in) {
            case SPAN -> Values.of(span.attribute(key));
            case RESOURCE ->
                key.equals(Attributes.SERVICE_NAME)
                        ? Values.unlessEmpty(span.service())
                        : Values.of(span.resourceAttribute(key));
            case EVENT -> Values.each(span.details().getEventsList(), event -> Values.of(find(event)));
            case LINK ->
                Values.each(
                        span.details().getLinksList(),
                        link -> Values.of(Attributes.find(link.getAttributesList(), key)));
            case INSTRUMENTATION ->
                Values.of(Attributes.find(span.origin().scope().getAttributesList(), key));
            case ANY -> readAny(span);
        };
    }

    /** This attribute in the first scope in which the span has it. */
    Attribute resolved(SpanView span) {
        for (Scope named : scope == Scope.ANY ? Scope.NAMED : List.<Scope>of()) {
            if (read(named, span) != null) {
                return new Attribute(named, key);
            }
        }
        return this;
    }

    private @Nullable AnyValue find(Span.Event event) {
        return Attributes.find(event.getAttributesList(), key);
    }

    private @Nullable Object readAny(SpanView span) {
        Object value = null;
        for (int i = 0; value == null && i < Scope.NAMED.size(); i++) {
            value = read(Scope.NAMED.get(i), span);
        }
        return value;
    }

    @Override
    public Type type() {
        return Type.ANY;
    }

    @Override
    public String toString() {
        boolean plain = key.chars().allMatch(Attribute::isNameCharacter)
                && !(scope == Scope.ANY && Character.isDigit(key.charAt(0)));
        return scope.prefix + "." + (plain ? key : Values.literal(key));
    }
}
