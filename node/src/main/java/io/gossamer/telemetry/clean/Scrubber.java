package io.gossamer.telemetry.clean;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.EncodedAttribute;
import io.gossamer.storage.trace.FlatSpan;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.RecordBudget;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.internal.KeyValues;
import io.gossamer.tracing.clean.SpanProcessor;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Redacts and then truncates every piece of text in a record. Each method returns its argument itself if nothing changed. Not thread-safe. */
@SuppressWarnings("ReferenceEquality") // identity is how "unchanged" is signalled
final class Scrubber implements SpanProcessor {
    static final int NAME_CHARS_MAX = 1024;
    static final int VALUE_CHARS_MAX = 65_536;
    /** Of attributes, events, links and array elements, each. */
    static final int ITEMS_MAX = 2048;

    private static final AnyValue MASKED =
            AnyValue.newBuilder().setStringValue(Redactor.MASK).build();
    private static final KeyValue TRUNCATED = Attributes.of(Attributes.TRUNCATED, true);

    private final Redactor redactor;
    /** Small attributes that recently needed no change. Most repeat from span to span. */
    private final @Nullable KeyValue[] knownClean = new KeyValue[1024];

    /** They spare a comparison with an attribute that has left the processor's cache. */
    private final int[] knownHashes = new int[knownClean.length];

    /** Marks the encoded attributes that need no change under these rules. */
    private final Object cleanMark = new Object();

    /** Span names that recently needed no change. */
    private final @Nullable String[] cleanNames = new String[256];

    /** Small origins that recently needed no change. */
    private final @Nullable Origin[] cleanOrigins = new Origin[128];

    private boolean redacted;
    private boolean truncated;
    private boolean invalidUtf8;

    Scrubber(RedactionRules rules) {
        redactor = new Redactor(rules);
    }

    @Override
    public SpanRecord process(SpanRecord record, Report report) {
        Span span = record.span();
        String name = text(span.getName(), NAME_CHARS_MAX);
        String state = text(span.getTraceState(), VALUE_CHARS_MAX);
        String message = text(span.getStatus().getMessage(), VALUE_CHARS_MAX);
        List<KeyValue> attributes = attributes(span.getAttributesList());
        List<Span.Event> events = span.getEventsCount() == 0
                ? List.of()
                : limit(span.getEventsList()).stream().map(this::event).toList();
        List<Span.Link> links = span.getLinksCount() == 0
                ? List.of()
                : limit(span.getLinksList()).stream().map(this::link).toList();
        SpanRecord result = record;
        if (redacted || truncated) {
            Span.Builder changed = span.toBuilder()
                    .setName(name)
                    .setTraceState(state)
                    .clearAttributes()
                    .addAllAttributes(marked(attributes))
                    .clearEvents()
                    .addAllEvents(events)
                    .clearLinks()
                    .addAllLinks(links)
                    .setDroppedAttributesCount(
                            span.getDroppedAttributesCount() + span.getAttributesCount() - attributes.size())
                    .setDroppedEventsCount(span.getDroppedEventsCount() + span.getEventsCount() - events.size())
                    .setDroppedLinksCount(span.getDroppedLinksCount() + span.getLinksCount() - links.size());
            if (span.hasStatus()) {
                changed.getStatusBuilder().setMessage(message);
            }
            result = new SpanRecord(record.origin(), changed.build());
        }
        return finish(result, report);
    }

    /** Whether {@link #process} would neither change the span nor report anything. */
    boolean accepts(FlatSpan span) {
        int slot = span.name().hashCode() & cleanNames.length - 1;
        if (!span.name().equals(cleanNames[slot])) {
            text(span.name(), NAME_CHARS_MAX);
            cleanNames[slot] = foundNothing() ? span.name() : null;
        }
        Span rest = span.rest();
        if (rest.hasStatus()
                || rest.getEventsCount() + rest.getLinksCount() > 0
                || !rest.getTraceState().isEmpty()) {
            text(rest.getTraceState(), VALUE_CHARS_MAX);
            text(rest.getStatus().getMessage(), VALUE_CHARS_MAX);
            limit(rest.getEventsList()).forEach(this::event);
            limit(rest.getLinksList()).forEach(this::link);
        }
        truncated |= span.attributes().length > ITEMS_MAX;
        for (EncodedAttribute attribute : span.attributes()) {
            if (!attribute.isMarked(cleanMark) && foundNothing()) {
                check(attribute);
            }
        }
        return finish(foundNothing(), reason -> {});
    }

    private void check(EncodedAttribute attribute) {
        String key = truncate(attribute.key(), NAME_CHARS_MAX);
        Redactor.Action action = redactor.action(key);
        if (attribute.isString() && action == Redactor.Action.COMMAND) {
            String command = attribute.text();
            redacted |= Redactor.redactCommand(command) != command;
            text(command, VALUE_CHARS_MAX);
        } else if (attribute.isString() && action == Redactor.Action.KEEP) {
            text(attribute.text(), valueCharsMax(key));
        } else if (!attribute.isInteger() || action != Redactor.Action.KEEP) {
            scrubAttribute(attribute.toMessage());
        }
        if (foundNothing()) {
            attribute.mark(cleanMark);
        }
    }

    private boolean foundNothing() {
        return !redacted && !truncated && !invalidUtf8;
    }

    LogRecord scrub(LogRecord log, Report report) {
        String severity = text(log.getSeverityText(), NAME_CHARS_MAX);
        String event = text(log.getEventName(), NAME_CHARS_MAX);
        AnyValue body = value(log.getBody(), VALUE_CHARS_MAX);
        List<KeyValue> attributes = marked(attributes(log.getAttributesList()));
        if (!redacted && !truncated) {
            return finish(log, report);
        }
        LogRecord.Builder result = log.toBuilder()
                .setSeverityText(severity)
                .setEventName(event)
                .clearAttributes()
                .addAllAttributes(attributes);
        return finish((log.hasBody() ? result.setBody(body) : result).build(), report);
    }

    MetricSample scrub(MetricSample sample, Origin origin, SecretDigest digest, Report report) {
        Metric metric = sample.metric();
        Metric described = metric.toBuilder()
                .setName(text(metric.getName(), NAME_CHARS_MAX))
                .setUnit(text(metric.getUnit(), NAME_CHARS_MAX))
                .setDescription(text(metric.getDescription(), NAME_CHARS_MAX))
                .clearMetadata()
                .addAllMetadata(attributes(metric.getMetadataList()))
                .build();
        Message.Builder point = sample.point().toBuilder();
        FieldDescriptor exemplars = point.getDescriptorForType().findFieldByName("exemplars");
        for (int i = 0; exemplars != null && i < point.getRepeatedFieldCount(exemplars); i++) {
            Exemplar exemplar = (Exemplar) point.getRepeatedField(exemplars, i);
            point.setRepeatedField(
                    exemplars,
                    i,
                    exemplar.toBuilder()
                            .clearFilteredAttributes()
                            .addAllFilteredAttributes(attributes(exemplar.getFilteredAttributesList()))
                            .build());
        }
        return finish(
                new MetricSample(origin, described, point.build())
                        .withAttributes(marked(distinct(sample.attributes(), digest))),
                report);
    }

    /** Points that differ only in a redacted attribute would otherwise be one series, which keeps only the first. */
    private List<KeyValue> distinct(List<KeyValue> originals, SecretDigest digest) {
        boolean redactedElsewhere = redacted;
        redacted = false;
        List<KeyValue> scrubbed = attributes(originals);
        if (!redacted) {
            redacted = redactedElsewhere;
            return scrubbed;
        }
        SortedMap<String, String> changed = new TreeMap<>();
        Set<KeyValue> kept = Set.copyOf(scrubbed);
        originals.stream()
                .filter(original -> !kept.contains(original))
                .forEach(original -> changed.put(original.getKey(), Attributes.text(original.getValue())));
        return changed.isEmpty()
                ? scrubbed
                : Stream.concat(scrubbed.stream(), Stream.of(Attributes.of(SecretDigest.ATTRIBUTE, digest.of(changed))))
                        .toList();
    }

    /** Also forgets the node that a sender claims, and supplies OpenTelemetry's default for a missing service name. */
    Origin scrub(Origin origin, Report report) {
        int slot = System.identityHashCode(origin) & (cleanOrigins.length - 1);
        if (cleanOrigins[slot] == origin) {
            return origin.withNode("");
        }
        InstrumentationScope scope = origin.scope();
        String name = text(scope.getName(), NAME_CHARS_MAX);
        List<KeyValue> scopeAttributes = attributes(scope.getAttributesList());
        List<KeyValue> attributes = marked(attributes(origin.resource().getAttributesList()));
        if (origin.service().isBlank() && !origin.isZipkin()) {
            report.repaired("no_service_name");
            attributes = Stream.concat(
                            attributes.stream()
                                    .filter(attribute -> !attribute.getKey().equals(Attributes.SERVICE_NAME)),
                            Stream.of(Attributes.of(Attributes.SERVICE_NAME, "unknown_service")))
                    .toList();
        } else if (!redacted && !truncated) {
            if (!invalidUtf8 && isSmall(origin)) {
                cleanOrigins[slot] = origin;
            }
            return finish(origin.withNode(""), report);
        }
        return finish(
                new Origin(
                        origin.resource().toBuilder()
                                .clearAttributes()
                                .addAllAttributes(attributes)
                                .build(),
                        origin.resourceSchemaUrl(),
                        scope.toBuilder()
                                .setName(name)
                                .clearAttributes()
                                .addAllAttributes(scopeAttributes)
                                .build(),
                        origin.scopeSchemaUrl()),
                report);
    }

    private static boolean isSmall(Origin origin) {
        int bytes = origin.resource().getSerializedSize()
                + origin.scope().getSerializedSize()
                + origin.resourceSchemaUrl().length()
                + origin.scopeSchemaUrl().length()
                + origin.node().length();
        return bytes <= 4_096 && RecordBudget.elements(origin) <= 128;
    }

    private <T> T finish(T result, Report report) {
        if (redacted) {
            report.repaired("redacted");
        }
        if (truncated) {
            report.repaired("truncated");
        }
        if (invalidUtf8) {
            report.repaired("invalid_utf8");
        }
        redacted = false;
        truncated = false;
        invalidUtf8 = false;
        return result;
    }

    private List<KeyValue> marked(List<KeyValue> attributes) {
        return truncated
                ? Stream.concat(attributes.stream(), Stream.of(TRUNCATED)).toList()
                : attributes;
    }

    private Span.Event event(Span.Event event) {
        return event.toBuilder()
                .setName(text(event.getName(), VALUE_CHARS_MAX))
                .clearAttributes()
                .addAllAttributes(attributes(event.getAttributesList()))
                .build();
    }

    private Span.Link link(Span.Link link) {
        return link.toBuilder()
                .setTraceState(text(link.getTraceState(), VALUE_CHARS_MAX))
                .clearAttributes()
                .addAllAttributes(attributes(link.getAttributesList()))
                .build();
    }

    private <T> List<T> limit(List<T> items) {
        truncated |= items.size() > ITEMS_MAX;
        return items.size() > ITEMS_MAX ? items.subList(0, ITEMS_MAX) : items;
    }

    private List<KeyValue> attributes(List<KeyValue> all) {
        List<KeyValue> attributes = limit(all);
        List<KeyValue> changed = null;
        for (int i = 0; i < attributes.size(); i++) {
            KeyValue original = attributes.get(i);
            KeyValue scrubbed = attribute(original);
            if (scrubbed != original && changed == null) {
                changed = new ArrayList<>(attributes.subList(0, i));
            }
            if (changed != null && scrubbed != null) {
                changed.add(scrubbed);
            }
        }
        return changed == null ? attributes : changed;
    }

    private @Nullable KeyValue attribute(KeyValue attribute) {
        // A number has no text to search, so remembering it would cost more than checking its key.
        if (!attribute.getValue().hasStringValue()
                && !attribute.getValue().hasArrayValue()
                && !attribute.getValue().hasKvlistValue()) {
            return scrubAttribute(attribute);
        }
        int hash = Attributes.quickHash(attribute);
        int slot = hash & (knownClean.length - 1);
        if (attribute == knownClean[slot]
                || (hash == knownHashes[slot] && KeyValues.same(attribute, knownClean[slot]))) {
            knownClean[slot] = attribute;
            return attribute;
        }
        KeyValue scrubbed = scrubAttribute(attribute);
        if (scrubbed == attribute && !invalidUtf8 && attribute.getSerializedSize() <= 256) {
            knownClean[slot] = attribute;
            knownHashes[slot] = hash;
        }
        return scrubbed;
    }

    private @Nullable KeyValue scrubAttribute(KeyValue attribute) {
        String key = truncate(attribute.getKey(), NAME_CHARS_MAX);
        AnyValue value = attribute.getValue();
        Redactor.Action action = redactor.action(key);
        if (action == Redactor.Action.DROP) {
            redacted = true;
            return null;
        }
        boolean mask = action == Redactor.Action.MASK
                || action == Redactor.Action.MASK_TEXT
                        && !value.hasBoolValue()
                        && !value.hasIntValue()
                        && !value.hasDoubleValue();
        redacted |= mask;
        AnyValue scrubbed = mask ? MASKED : value(value, valueCharsMax(key));
        if (action == Redactor.Action.COMMAND) {
            String command = Redactor.redactCommand(scrubbed.getStringValue());
            if (!command.equals(scrubbed.getStringValue())) {
                redacted = true;
                scrubbed = scrubbed.toBuilder().setStringValue(command).build();
            }
        }
        return scrubbed == value && key.equals(attribute.getKey())
                ? attribute
                : attribute.toBuilder().setKey(key).setValue(scrubbed).build();
    }

    private static int valueCharsMax(String key) {
        return switch (key) {
            case Attributes.SERVICE_NAME, Attributes.REMOTE_SERVICE, "peer.service", "service.peer.name" ->
                NAME_CHARS_MAX;
            default -> VALUE_CHARS_MAX;
        };
    }

    private AnyValue value(AnyValue value, int charsMax) {
        if (value.hasStringValue()) {
            String text = text(value.getStringValue(), charsMax);
            return text.equals(value.getStringValue())
                    ? value
                    : value.toBuilder().setStringValue(text).build();
        }
        if (value.hasBytesValue() && value.getBytesValue().size() > charsMax) {
            truncated = true;
            return value.toBuilder()
                    .setBytesValue(value.getBytesValue().substring(0, charsMax))
                    .build();
        }
        if (value.hasKvlistValue()) {
            return value.toBuilder()
                    .setKvlistValue(value.getKvlistValue().toBuilder()
                            .clearValues()
                            .addAllValues(attributes(value.getKvlistValue().getValuesList())))
                    .build();
        }
        if (value.hasArrayValue()) {
            ArrayValue.Builder array = value.getArrayValue().toBuilder().clearValues();
            boolean secret = false;
            for (AnyValue element : limit(value.getArrayValue().getValuesList())) {
                redacted |= secret;
                array.addValues(secret ? MASKED : value(element, charsMax));
                secret = redactor.isSecretOption(element.getStringValue());
            }
            return value.toBuilder().setArrayValue(array).build();
        }
        return value;
    }

    private String text(String text, int charsMax) {
        // The first cut bounds the work. It is far enough beyond the second that a secret is not split before it is
        // recognised.
        String bounded = truncate(text, charsMax + VALUE_CHARS_MAX);
        String result = redactor.redact(bounded);
        redacted |= result != bounded;
        return truncate(result, charsMax);
    }

    private String truncate(String text, int charsMax) {
        // The decoders have already replaced invalid bytes by this character.
        invalidUtf8 |= text.indexOf(0xFFFD) >= 0;
        if (text.length() <= charsMax) {
            return text;
        }
        truncated = true;
        return text.substring(0, charsMax - (Character.isHighSurrogate(text.charAt(charsMax - 2)) ? 2 : 1)) + "…";
    }
}
