package io.gossamer.diagnosis.rank;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * An attribute value that sets the bad observations of an anomaly apart from the good ones.
 *
 * @param ofCaller whether the attribute belongs to the client spans of calls. Calls that nobody answered have no other side.
 */
record Contrast(
        String key, String value, boolean ofCaller, double badShareWith, double badShareWithout, double surprise) {
    static final String NODE = "gossamer.node";
    static final String VERSION = "service.version";

    /** Keys that name one process, the most telling first. */
    private static final List<String> INSTANCE_KEYS = List.of(
            "k8s.pod.name", "service.instance.id", "container.name", "host.name", NODE, "container.id", "process.pid");

    /** These describe the failure; they do not say which requests it hits. */
    private static final Pattern OUTCOME =
            Pattern.compile(".*(status|error|exception|response|duration|thread\\.|retry|resend).*");

    private static final double SURPRISE_MIN = 4.5;

    /** The attributes that nearly all bad observations have and that make an observation much more likely to be bad; best first. */
    static List<Contrast> find(Anomaly anomaly) {
        Map<Map.Entry<String, String>, int[]> counts = new HashMap<>();
        int bad = 0;
        boolean ofCaller = Series.share(anomaly.bad(), each -> each.span().answer() == null) >= 0.5;
        for (Observation each : anomaly.all()) {
            int isBad = anomaly.isBad().test(each) ? 1 : 0;
            bad += isBad;
            attributes(each, ofCaller).forEach((key, value) -> {
                int[] count = counts.computeIfAbsent(Map.entry(key, value), first -> new int[2]);
                count[0]++;
                count[1] += isBad;
            });
        }
        double independence =
                (double) Series.traces(anomaly.all()) / anomaly.all().size();
        List<Contrast> found = new ArrayList<>();
        for (Map.Entry<Map.Entry<String, String>, int[]> entry : counts.entrySet()) {
            int with = entry.getValue()[0];
            int badWith = entry.getValue()[1];
            int without = anomaly.all().size() - with;
            if (without == 0
                    || badWith < 0.6 * bad
                    || OUTCOME.matcher(entry.getKey().getKey()).matches()) {
                continue;
            }
            double shareWith = (double) badWith / with;
            double shareWithout = (double) (bad - badWith) / without;
            double surprise =
                    new Rate(without * independence, shareWithout, 0).surprise(shareWith, with * independence);
            if (surprise >= SURPRISE_MIN && shareWith >= 4 * shareWithout) {
                found.add(new Contrast(
                        entry.getKey().getKey(),
                        entry.getKey().getValue(),
                        ofCaller,
                        shareWith,
                        shareWithout,
                        surprise));
            }
        }
        double best = found.stream().mapToDouble(Contrast::surprise).max().orElse(0);
        return found.stream()
                .filter(contrast -> contrast.surprise() >= 0.9 * best)
                .sorted(Comparator.comparingInt(Contrast::preference).thenComparing(Contrast::key))
                .toList();
    }

    private static Map<String, String> attributes(Observation observation, boolean ofCaller) {
        SampledSpan span = ofCaller ? observation.span() : observation.culprit();
        Map<String, String> all = new HashMap<>(span.source.attributes());
        all.put(NODE, span.source.node());
        for (int i = 0; i + 1 < span.attributes.size(); i += 2) {
            all.put(span.attributes.get(i), span.attributes.get(i + 1));
        }
        return all;
    }

    boolean matches(Observation observation) {
        return value.equals(attributes(observation, ofCaller).get(key));
    }

    /** A version that fails is more useful to know than the one pod that runs it. */
    private int preference() {
        return key.equals(VERSION) ? -1 : isInstance() ? INSTANCE_KEYS.indexOf(key) : INSTANCE_KEYS.size();
    }

    boolean isInstance() {
        return INSTANCE_KEYS.contains(key);
    }
}
