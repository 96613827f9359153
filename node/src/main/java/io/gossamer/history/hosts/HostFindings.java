package io.gossamer.history.hosts;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.CgroupSample;
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.HostSample;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** Finds the resources that ran short on one host: values that are both high and well above the baseline's median. Pure. */
public final class HostFindings {
    static final Comparator<HostFinding> MOST_SEVERE_FIRST =
            Comparator.comparingDouble(HostFinding::getSeverity).reversed();

    private static final int FINDINGS_MAX = 16;
    /** A shortage that shows in fewer samples is less severe in proportion. */
    private static final int SUSTAINED_SAMPLES = 3;

    private record Point(HostSample sample, double value) {}

    private HostFindings() {}

    /** @param samples oldest first */
    public static List<HostFinding> of(String node, List<HostSample> samples, List<HostSample> baseline) {
        return of(node, samples, baseline, false);
    }

    /** @param lasting also report a severe shortage that the baseline had too; it explains no change, but the host still suffers */
    static List<HostFinding> of(String node, List<HostSample> samples, List<HostSample> baseline, boolean lasting) {
        List<HostFinding> findings = new ArrayList<>();
        for (Shortage shortage : Shortage.values()) {
            List<Map<String, Double>> usual =
                    baseline.stream().map(shortage::measure).toList();
            highValues(shortage, samples).forEach((subject, points) -> {
                OptionalDouble normal = median(usual, subject);
                double threshold = threshold(shortage, normal.orElse(0));
                points.removeIf(
                        point -> point.value() < threshold && !(lasting && point.value() >= shortage.severe / 2));
                if (!points.isEmpty()) {
                    findings.add(finding(node, shortage, subject, points, normal, samples.size()));
                }
            });
        }
        return findings.stream().sorted(MOST_SEVERE_FIRST).limit(FINDINGS_MAX).toList();
    }

    private static Map<String, List<Point>> highValues(Shortage shortage, List<HostSample> samples) {
        Map<String, List<Point>> bySubject = new TreeMap<>();
        for (HostSample sample : samples) {
            shortage.measure(sample).forEach((subject, value) -> {
                if (value >= shortage.reported && shortage.isCredible(sample, subject)) {
                    bySubject
                            .computeIfAbsent(subject, absent -> new ArrayList<>())
                            .add(new Point(sample, value));
                }
            });
        }
        return bySubject;
    }

    /** Twice the normal value. A share cannot exceed 1, so from a high baseline a rise of 30 points is enough. */
    private static double threshold(Shortage shortage, double normal) {
        if (shortage == Shortage.CPU_BUSY) {
            return normal + 0.1; // it is reported only from 90%, so it cannot rise far
        }
        double doubled = Math.max(2 * normal, normal + shortage.reported);
        return shortage.isCount() || shortage == Shortage.DISK ? doubled : Math.min(doubled, normal + 0.3);
    }

    private static OptionalDouble median(List<Map<String, Double>> usual, String subject) {
        return usual.stream()
                .mapToDouble(values -> values.getOrDefault(subject, 0.0))
                .sorted()
                .skip(Math.max(0, usual.size() - 1) / 2)
                .findFirst();
    }

    private static HostFinding finding(
            String node, Shortage shortage, String subject, List<Point> points, OptionalDouble normal, int samples) {
        double sum = points.stream().mapToDouble(Point::value).sum();
        double value = shortage.isCount() ? sum : sum / points.size();
        double sustained =
                shortage.isCount() ? 1 : Math.min(1, (double) points.size() / Math.min(SUSTAINED_SAMPLES, samples));
        HostFinding.Builder finding = HostFinding.newBuilder()
                .setNode(node)
                .setKind(shortage.kind())
                .setSubject(subject)
                .setOnset(points.get(0).sample().getStart())
                .setEnd(Timestamps.fromMillis(
                        HostSamples.endMillis(points.get(points.size() - 1).sample())))
                .setValue(value)
                .setSeverity(sustained * Math.min(1, value / shortage.severe));
        normal.ifPresent(finding::setBaseline);
        Optional<CgroupSample> group = points.stream()
                .flatMap(point -> point.sample().getCgroupsList().stream())
                .filter(each -> each.getPath().equals(subject))
                .reduce((older, newer) -> newer.getServicesCount() >= older.getServicesCount() ? newer : older);
        group.ifPresent(each -> finding.addAllServices(each.getServicesList()).addAllPids(each.getPidsList()));

        List<String> details = new ArrayList<>();
        group.filter(each -> shortage == Shortage.THROTTLING && each.hasLimitCores())
                .ifPresent(each -> details.add("limit " + cores(each.getLimitCores())));
        if (normal.isPresent() && !shortage.isCount() && shortage != Shortage.CONNTRACK_FULL) {
            details.add("normally " + shortage.format(normal.getAsDouble()));
        }
        String named = finding.getServicesCount() > 0 ? String.join(", ", finding.getServicesList()) : subject;
        return finding.setSummary(shortage.describe(node, named, value)
                        + (details.isEmpty() ? "." : " (" + String.join(", ", details) + ")."))
                .build();
    }

    private static String cores(double limit) {
        String number = BigDecimal.valueOf(limit)
                .round(new MathContext(3))
                .stripTrailingZeros()
                .toPlainString();
        return number + (number.equals("1") ? " core" : " cores");
    }
}
