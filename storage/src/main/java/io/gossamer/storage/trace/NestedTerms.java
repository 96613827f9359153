package io.gossamer.storage.trace;

import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The index terms that release 0.2.0 did not write: array elements, and the attributes of events, links and scopes. Marker terms tell
 * which segments have them.
 */
final class NestedTerms {
    /** Several, because a Bloom filter claims about one absent term in a thousand. */
    private static final long[] MARKERS = {Hashes.mix(1, 1), Hashes.mix(1, 2), Hashes.mix(1, 3), Hashes.mix(1, 4)};

    private NestedTerms() {}

    /** The first {@code count} terms and the markers. */
    static long[] marked(long[] terms, int count) {
        long[] all = Arrays.copyOf(terms, count + MARKERS.length);
        System.arraycopy(MARKERS, 0, all, count, MARKERS.length);
        return all;
    }

    static boolean areIn(ByteBuffer filter) {
        for (long marker : MARKERS) {
            if (!TermFilter.mayContain(filter, marker)) {
                return false;
            }
        }
        return true;
    }

    static void ofEventsAndLinks(Span span, LongConsumer terms) {
        for (int i = 0; i < span.getEventsCount(); i++) {
            of(span.getEvents(i).getAttributesList(), terms);
        }
        for (int i = 0; i < span.getLinksCount(); i++) {
            of(span.getLinks(i).getAttributesList(), terms);
        }
    }

    static void of(List<KeyValue> attributes, LongConsumer terms) {
        for (KeyValue attribute : attributes) {
            long key = Hashes.of(attribute.getKey());
            terms.accept(Hashes.attributeTerm(key, ""));
            terms.accept(Hashes.attributeTerm(key, Attributes.text(attribute.getValue())));
            ofElements(key, attribute.getValue(), terms);
        }
    }

    static void ofElements(long keyHash, AnyValue value, LongConsumer terms) {
        for (AnyValue element : value.getArrayValue().getValuesList()) {
            terms.accept(Hashes.attributeTerm(keyHash, Attributes.text(element)));
        }
    }
}
