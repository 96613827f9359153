package io.gossamer.diagnosis.rank;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Which service usually answers a call, so that a call that nobody answered can be held against it. */
final class Routes {
    private static final String NOBODY = "";

    private record Call(String service, String operation, String peer) {
        Call(SampledSpan span) {
            this(span.service(), span.operation, span.peer);
        }
    }

    private final Map<Call, String> callees = new HashMap<>();

    /** For calls that go to one of several services, depending on something that their spans do not show. */
    static final String UNKNOWN = "?";

    Routes(Sample sample) {
        Map<Call, Map<String, Integer>> counts = new HashMap<>();
        for (List<SampledSpan> trace : sample.traces()) {
            for (SampledSpan span : trace) {
                SampledSpan answer = span.answer();
                if (answer != null || span.isUnanswered()) {
                    counts.computeIfAbsent(new Call(span), first -> new HashMap<>())
                            .merge(answer == null ? NOBODY : answer.service(), 1, Integer::sum);
                }
            }
        }
        counts.forEach((call, answers) -> {
            int total = answers.values().stream().mapToInt(Integer::intValue).sum();
            if (2 * answers.getOrDefault(NOBODY, 0) < total) {
                answers.remove(NOBODY);
                callees.put(
                        call, answers.size() == 1 ? answers.keySet().iterator().next() : UNKNOWN);
            }
        });
    }

    /** The service that usually answers this call, {@link #UNKNOWN}, or empty if usually none does. */
    String callee(SampledSpan call) {
        return callees.getOrDefault(new Call(call), NOBODY);
    }
}
