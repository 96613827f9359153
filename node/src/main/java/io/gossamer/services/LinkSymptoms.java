package io.gossamer.services;

import io.gossamer.proto.CallAttribution;
import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.spans.CallVerdicts;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the symptoms whose example traces a faulty link explains. */
final class LinkSymptoms {
    private static final int EXAMPLES_CHECKED = 5;
    private static final int SYMPTOMS_MAX = 50;

    private LinkSymptoms() {}

    /** Returns the link's ends by symptom id. {@code summaries} reads the example traces. */
    static Map<String, String> find(List<Symptom> symptoms, Function<List<TraceId>, List<TraceSummary>> summaries) {
        List<Symptom> checked = symptoms.stream().limit(SYMPTOMS_MAX).toList();
        List<TraceId> ids = checked.stream()
                .flatMap(symptom -> examples(symptom).stream())
                .distinct()
                .map(TraceId::parse)
                .toList();
        List<TraceSummary> traces = ids.isEmpty() ? List.of() : summaries.apply(ids);
        Map<String, String> links = new HashMap<>();
        checked.forEach(symptom -> faultyLink(symptom, traces).ifPresent(link -> links.put(symptom.id(), link)));
        return links;
    }

    private static List<String> examples(Symptom symptom) {
        return symptom.parts().stream()
                .flatMap(part -> part.examples().stream())
                .distinct()
                .limit(EXAMPLES_CHECKED)
                .toList();
    }

    /** The most blamed link, if faulty links account for most of the examples. */
    private static Optional<String> faultyLink(Symptom symptom, List<TraceSummary> traces) {
        List<String> examples = examples(symptom);
        List<String> links = traces.stream()
                .filter(trace -> examples.contains(trace.getTraceId()) && explains(trace, symptom))
                .map(trace -> Stream.of(
                                trace.getNetworkCall().getFrom(),
                                trace.getNetworkCall().getTo())
                        .sorted()
                        .collect(Collectors.joining(",")))
                .sorted()
                .toList();
        return 2 * links.size() > examples.size()
                ? links.stream().max(Comparator.comparingInt(link -> Collections.frequency(links, link)))
                : Optional.empty();
    }

    /** A link explains only the services that were waiting for it, and an error only if the call failed without the server failing. */
    private static boolean explains(TraceSummary trace, Symptom symptom) {
        CallAttribution call = trace.getNetworkCall();
        return CallVerdicts.isFault(call)
                && call.getWaitingServicesList().contains(symptom.service().name())
                && (symptom.rule() == ServiceRule.ERRORS
                        ? call.getFailedInTransit()
                        : call.getNetworkSeconds() >= trace.getDurationSeconds() / 4);
    }
}
