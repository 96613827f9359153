package io.gossamer.diagnosis.sample;

import com.google.protobuf.ByteString;
import io.gossamer.diagnosis.spans.SampledSpan;
import io.gossamer.proto.CauseSampleReply;
import io.gossamer.proto.CauseSampleRequest;
import io.gossamer.services.requests.SpanOutcome;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.query.Templates;
import io.gossamer.telemetry.spans.Flags;
import io.gossamer.text.Escape;
import io.gossamer.text.StackTraces;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;

/** The second round on one node: reduces its part of the drawn traces to what the analysis reads. */
final class TraceEncoder {
    static final int RECORDS_MAX = 100_000;

    /** A larger trace is cut here, and then left out, so that one batch job does not use up the sample. */
    static final int TRACE_RECORDS_MAX = 5_000;

    private static final int ATTRIBUTES_MAX = 48;
    private static final int VALUE_LENGTH_MAX = 100;

    /** A key with more values than this is an id, which cannot set a group of requests apart. */
    private static final int VALUES_PER_KEY_MAX = 100;

    /** Later strings are sent as empty. */
    private static final int CHARACTERS_MAX = 600_000;

    private static final int RESOURCES_MAX = 1_000;

    private static final class Records {
        final List<CauseSampleReply.Span> spans = new ArrayList<>();
        final List<CauseSampleReply.Log> logs = new ArrayList<>(0);

        int size() {
            return spans.size() + logs.size();
        }
    }

    private final CauseSampleRequest.Fetch request;
    private final Map<TraceId, Integer> positions = new HashMap<>();
    private final List<Records> traces = new ArrayList<>();
    private final CauseSampleReply.Builder reply = CauseSampleReply.newBuilder().addStrings("");
    private final Map<String, Integer> strings = new HashMap<>(Map.of("", 0));
    private final Map<String, Integer> operations = new HashMap<>();
    private final Map<String, Integer> details = new HashMap<>();
    private final Map<Integer, Integer> examples = new HashMap<>();
    private final Map<String, Set<String>> values = new HashMap<>();
    private final Map<CauseSampleReply.Resource, Integer> resources = new HashMap<>();
    private final IdentityHashMap<Origin, Integer> origins = new IdentityHashMap<>();
    private int records;
    private int characters;

    TraceEncoder(CauseSampleRequest.Fetch request) {
        this.request = request;
        for (int i = 0; i < Math.min(request.getTraceHighCount(), request.getTraceLowCount()); i++) {
            positions.put(new TraceId(request.getTraceHigh(i), request.getTraceLow(i)), i);
            traces.add(new Records());
        }
    }

    CauseSampleReply read(TraceStore store) throws StorageException {
        store.recent(positions.keySet(), this::isWanted, this::add);
        traces.forEach(trace -> reply.addAllSpans(trace.spans).addAllLogs(trace.logs));
        return reply.setTraces(traces.size()).build();
    }

    private boolean isWanted(TraceId trace) {
        int position = positions.getOrDefault(trace, Integer.MAX_VALUE);
        return position < traces.size() && traces.get(position).size() < TRACE_RECORDS_MAX;
    }

    private void add(Telemetry record) {
        int position = Objects.requireNonNull(positions.get(record.traceId()));
        if (record instanceof SpanRecord span) {
            traces.get(position).spans.add(encode(span).setTrace(position).build());
        } else if (record instanceof LogEntry log) {
            traces.get(position).logs.add(encode(log).setTrace(position).build());
        }
        records++;
        while (records > Math.min(RECORDS_MAX, request.getRecordsMax())) {
            records -= traces.remove(traces.size() - 1).size();
        }
    }

    private CauseSampleReply.Span.Builder encode(SpanRecord record) {
        SpanFacts facts = new SpanFacts(record);
        CauseSampleReply.Span.Builder span = CauseSampleReply.Span.newBuilder()
                .setId(record.spanId())
                .setParentId(record.parentId())
                .setStartNanos(record.startNanos())
                .setDurationNanos(record.durationNanos())
                .setKind(record.span().getKindValue())
                .setShared(record.shared())
                .setResource(resource(record.origin()))
                .setOperation(operations.computeIfAbsent(
                        record.span().getName(), name -> index(Templates.ofOperation(name))));
        int weight = SpanOutcome.weight(record);
        span.setStatus(SpanOutcome.status(record)).setWeight(weight > 1 ? weight : 0);
        if (record.kind() == SpanKind.SPAN_KIND_SERVER) {
            span.setPort(facts.ownPort());
        } else if (record.kind() != SpanKind.SPAN_KIND_CONSUMER) {
            span.setPeer(index(shorten(facts.peer())))
                    .setAddress(index(shorten(facts.address())))
                    .setSocketAddress(index(shorten(facts.socketAddress())))
                    .setPort(facts.port())
                    .setSystem(index(shorten(facts.system())))
                    .setDetail(
                            span.getPeer() == 0
                                    ? 0
                                    : details.computeIfAbsent(
                                            facts.detail(),
                                            text -> characters < CHARACTERS_MAX / 2
                                                    ? index(Templates.ofStatement(text))
                                                    : 0));
        }
        span.setError(facts.failed());
        if ((span.getError() || span.getStatus() >= 400 || record.span().getEventsCount() > 0)
                && characters < CHARACTERS_MAX / 2) {
            span.setMessage(index(example(facts.message())));
        }
        BiConsumer<String, String> addFlag = (key, variant) -> {
            if (span.getAttributesCount() < ATTRIBUTES_MAX && isGroup(SampledSpan.FLAG + key, variant)) {
                span.addAttributes(index(SampledSpan.FLAG + key)).addAttributes(index(variant));
            }
        };
        Flags.read(record.span().getAttributesList(), addFlag);
        record.span().getEventsList().forEach(event -> Flags.read(event.getAttributesList(), addFlag));
        boolean all = request.getAttributes()
                || (request.getEntryAttributes()
                        && record.parentId() == 0
                        && record.kind() == SpanKind.SPAN_KIND_SERVER);
        for (KeyValue attribute : all ? record.span().getAttributesList() : List.<KeyValue>of()) {
            String value = shorten(Attributes.text(attribute.getValue()));
            if (span.getAttributesCount() < 2 * ATTRIBUTES_MAX && isGroup(attribute.getKey(), value)) {
                span.addAttributes(index(shorten(attribute.getKey()))).addAttributes(index(value));
            }
        }
        return span;
    }

    private boolean isGroup(String key, String value) {
        if (characters > CHARACTERS_MAX / 3 && !(strings.containsKey(key) && strings.containsKey(value))) {
            return false;
        }
        Set<String> seen = values.computeIfAbsent(key, first -> new HashSet<>());
        return seen.contains(value) || (seen.size() < VALUES_PER_KEY_MAX && seen.add(value));
    }

    private CauseSampleReply.Log.Builder encode(LogEntry entry) {
        String text = entry.log().hasBody()
                ? Attributes.text(entry.log().getBody())
                : entry.log().getEventName();
        String words = Templates.ofLog(entry.severity(), text);
        int template = characters < CHARACTERS_MAX * 2 / 3 || strings.containsKey(words) ? index(words) : 0;
        ByteString spanId = entry.log().getSpanId();
        CauseSampleReply.Log.Builder log = CauseSampleReply.Log.newBuilder();
        Flags.read(
                entry.log().getAttributesList(),
                (key, variant) -> log.addFlags(index(SampledSpan.FLAG + key)).addFlags(index(variant)));
        if (entry.severity() >= Templates.WARNING && characters < CHARACTERS_MAX / 2) {
            String exception = Exceptions.innermost(entry.log().getAttributesList());
            log.setException(index(example(exception.isEmpty() ? StackTraces.exceptionOf(text) : exception)));
        }
        return log.setSpanId(
                        spanId.size() == Long.BYTES
                                ? ByteBuffer.wrap(spanId.toByteArray()).getLong()
                                : 0)
                .setTimeNanos(entry.timeNanos())
                .setSeverity(entry.severity())
                .setTemplate(template)
                .setExample(examples.computeIfAbsent(template, first -> index(example(text))));
    }

    private int resource(Origin origin) {
        if (origins.size() > RESOURCES_MAX) {
            origins.clear();
        }
        return origins.computeIfAbsent(origin, first -> {
            CauseSampleReply.Resource.Builder resource = CauseSampleReply.Resource.newBuilder()
                    .setService(origin.service())
                    .setNode(origin.node());
            origin.resource().getAttributesList().stream()
                    .filter(attribute -> SpanFacts.isEssential(attribute.getKey())
                            || (resources.size() < RESOURCES_MAX && SpanFacts.identifies(attribute.getKey())))
                    .sorted(Comparator.comparing(attribute -> !SpanFacts.isEssential(attribute.getKey())))
                    .limit(ATTRIBUTES_MAX)
                    .forEach(attribute -> resource.putAttributes(
                            shorten(attribute.getKey()),
                            Escape.truncate(
                                    Attributes.text(attribute.getValue()),
                                    SpanFacts.isEssential(attribute.getKey())
                                            ? 4 * VALUE_LENGTH_MAX
                                            : VALUE_LENGTH_MAX)));
            return resources.computeIfAbsent(
                    resource.build(), added -> reply.addResources(added).getResourcesCount() - 1);
        });
    }

    private int index(String text) {
        Integer known = strings.get(text);
        if (known != null || characters > CHARACTERS_MAX) {
            return known == null ? 0 : known;
        }
        characters += text.length();
        strings.put(text, reply.getStringsCount());
        return reply.addStrings(text).getStringsCount() - 1;
    }

    static String example(String line) {
        return Escape.truncate(Templates.withoutHeader(line), 160);
    }

    private static String shorten(String text) {
        return Escape.truncate(text, VALUE_LENGTH_MAX);
    }
}
