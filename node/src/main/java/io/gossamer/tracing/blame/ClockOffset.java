package io.gossamer.tracing.blame;

import io.gossamer.proto.ProbeWindow;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.telemetry.spans.SpanTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** How far one host's clock is ahead of another's. The true value is within {@code boundNanos} of {@code nanos}. */
public record ClockOffset(long nanos, long boundNanos) {
    public static final ClockOffset ZERO = new ClockOffset(0, 0);

    /** Two oscillators of ±100 ppm, one of them slewed at Linux's maximum of 500 ppm. */
    private static final double DRIFT_MAX = 700e-6;

    /** Each host's offset from the root span's host, added up along the calls. Hosts without measurements are absent. */
    public static Map<String, ClockOffset> ofHosts(SpanTree tree, ProbeHistory history) {
        Map<String, ClockOffset> offsets = new HashMap<>(Map.of(tree.root().host, ZERO));
        for (SpanNode span : tree.spans()) {
            SpanNode reference = Objects.requireNonNullElse(span.parent(), tree.root());
            ClockOffset base = offsets.get(reference.host);
            if (base == null || offsets.containsKey(span.host)) {
                continue;
            }
            Optional<ClockOffset> forward =
                    estimate(history.around(reference.host, span.host, reference.startNanos), reference.startNanos);
            Optional<ClockOffset> reverse = estimate(
                            history.around(span.host, reference.host, span.startNanos), span.startNanos)
                    .map(offset -> new ClockOffset(-offset.nanos, offset.boundNanos));
            Stream.concat(forward.stream(), reverse.stream())
                    .min(Comparator.comparingLong(ClockOffset::boundNanos))
                    .ifPresent(step -> offsets.put(
                            span.host, new ClockOffset(base.nanos + step.nanos, base.boundNanos + step.boundNanos)));
        }
        return offsets;
    }

    /**
     * Covers every interval measured from the last window before the moment to the first one after it, so a clock step widens the
     * bound. With measurements on one side only, the bound allows for drift. Clocks that may agree are left alone.
     */
    static Optional<ClockOffset> estimate(List<ProbeWindow> windows, long atNanos) {
        List<ProbeWindow> used = new ArrayList<>();
        for (ProbeWindow window : windows) {
            if (window.hasOffsetLowNanos()) {
                if (window.getEndNanos() <= atNanos) {
                    used.clear();
                }
                used.add(window);
                if (window.getStartNanos() >= atNanos) {
                    break;
                }
            }
        }
        if (used.isEmpty()) {
            return Optional.empty();
        }
        long low = used.stream().mapToLong(ProbeWindow::getOffsetLowNanos).min().orElseThrow();
        long high =
                used.stream().mapToLong(ProbeWindow::getOffsetHighNanos).max().orElseThrow();
        long uncovered = Math.max(
                0,
                Math.max(
                        used.get(0).getEndNanos() - atNanos,
                        atNanos - used.get(used.size() - 1).getStartNanos()));
        long offset = low <= 0 && high >= 0 ? 0 : low + (high - low) / 2;
        return Optional.of(
                new ClockOffset(offset, Math.max(offset - low, high - offset) + (long) (uncovered * DRIFT_MAX)));
    }
}
