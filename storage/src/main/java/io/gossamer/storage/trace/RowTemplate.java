package io.gossamer.storage.trace;

import io.opentelemetry.proto.trace.v1.Span;
import org.jspecify.annotations.Nullable;

/** The part of a span's {@link Row} that depends on neither its ids, its times nor its attributes. Immutable. */
final class RowTemplate {

    /** The templates of one batch, whose decoder gives equal origins and remainders the same object. Not thread-safe. */
    static final class Cache {
        private final @Nullable RowTemplate[] slots = new RowTemplate[256];

        RowTemplate of(Origin origin, FlatSpan span, String remoteService) {
            int hash = span.name().hashCode() + 31 * remoteService.hashCode() + span.kind();
            int slot = ((hash + span.rest().getSerializedSize()) * 0x9E3779B9) >>> 24;
            RowTemplate template = slots[slot];
            if (template == null || !template.fits(origin, span, remoteService)) {
                template = new RowTemplate(origin, span, remoteService);
                slots[slot] = template;
            }
            return template;
        }
    }

    final SpanName name;
    final long shapeHash;
    final byte[] remainder;
    final long remainderHash;
    /** The remainder as a message, if it has events or links. */
    final @Nullable Span nested;

    private final Origin origin;
    private final int kind;
    private final Span rest;

    RowTemplate(Origin origin, FlatSpan span, String remoteService) {
        this.origin = origin;
        kind = span.kind();
        rest = span.rest();
        name = new SpanName(origin.service(), span.name(), remoteService);
        shapeHash = Row.shapeHash(origin, kind, name, 0);
        remainder = rest.toByteArray();
        remainderHash = Hashes.of(remainder);
        nested = rest.getEventsCount() + rest.getLinksCount() > 0 ? rest : null;
    }

    @SuppressWarnings("ReferenceEquality") // comparing contents would cost more than a new template
    private boolean fits(Origin otherOrigin, FlatSpan span, String remoteService) {
        return origin == otherOrigin
                && rest == span.rest()
                && kind == span.kind()
                && name.operation().equals(span.name())
                && name.remoteService().equals(remoteService);
    }
}
