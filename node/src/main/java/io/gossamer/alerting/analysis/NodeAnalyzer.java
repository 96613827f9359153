package io.gossamer.alerting.analysis;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.analysis.series.SeriesSettings;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.network.probe.FlowSamples;
import io.gossamer.proto.FindingRecord;
import io.gossamer.proto.LevelChange;
import io.gossamer.proto.LocalFindingsReply;
import io.gossamer.proto.OutlookReply;
import io.gossamer.proto.SavedAnalysis;
import io.gossamer.proto.SavedSeries;
import io.gossamer.proto.SavedSeriesOrBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The analysis of all links and targets that one node measures. Thread-safe; it uses no clock, thread or file. */
public final class NodeAnalyzer {
    /** A forest takes far more memory than the rest of a series. */
    private static final int FORESTS_MAX = 48;
    /** Series that are no longer measured, kept in case they return. */
    private static final int DORMANT_MAX = 128;

    private static final long DORMANT_AFTER_MILLIS = Duration.ofHours(2).toMillis();
    private static final long CURRENT_MILLIS = Duration.ofMinutes(2).toMillis();
    /** Reports continue for so many windows after the last abnormal one, so that voters see the recovery. */
    private static final int TRAILING_WINDOWS = 3;

    static final int CHANGES_MAX = 200;

    private final Supplier<SeriesSettings> settings;
    private final boolean forests;
    private final Consumer<LevelChange> listener;
    private final RouteSurvey survey = new RouteSurvey();
    private final Map<NodeId, TrackedSeries> active = new TreeMap<>();
    private final Map<NodeId, SavedSeries> dormant = new TreeMap<>();
    private int windowsToReport;

    public NodeAnalyzer(Supplier<SeriesSettings> settings, boolean forests, Consumer<LevelChange> listener) {
        this.settings = settings;
        this.forests = forests;
        this.listener = listener;
    }

    public RouteSurvey survey() {
        return survey;
    }

    /** Adds a window of all links and returns what to send to the voters: nothing, or all links, since healthy ones clear suspects. */
    public synchronized List<FindingRecord> addLinks(
            List<LinkSummary> window, Map<NodeId, List<FlowSamples.Sample>> samples, Function<NodeId, String> names) {
        survey.observe(window);
        Set<NodeId> peers = window.stream().map(summary -> summary.link().to()).collect(Collectors.toSet());
        retire(id -> !peers.contains(id), false);
        List<TrackedSeries> links = new ArrayList<>();
        for (LinkSummary summary : window) {
            NodeId peer = summary.link().to();
            TrackedSeries series = series(peer, false);
            series.add(names.apply(peer), summary, samples.getOrDefault(peer, List.of()), survey.routes(peer));
            links.add(series);
        }
        windowsToReport = links.stream().anyMatch(TrackedSeries::isNoteworthy)
                ? TRAILING_WINDOWS
                : Math.max(0, windowsToReport - 1);
        return windowsToReport == 0
                ? List.of()
                : links.stream().map(NodeAnalyzer::finding).toList();
    }

    /** The RTT baseline of each link that has one, in nanoseconds by peer. */
    public synchronized Map<NodeId, Long> linkBaselines() {
        Map<NodeId, Long> baselines = new TreeMap<>();
        active.forEach((peer, series) -> {
            if (!series.history().getIsTarget()) {
                series.baselineSeconds().ifPresent(seconds -> baselines.put(peer, Math.round(1e9 * seconds)));
            }
        });
        return baselines;
    }

    /** Adds windows of targets. {@code names} has every existing target, by its id in the history. */
    public synchronized void addTargets(List<LinkSummary> window, Map<NodeId, String> names) {
        retire(id -> !names.containsKey(id), true);
        for (LinkSummary summary : window) {
            String name = names.get(summary.link().to());
            if (name != null) {
                series(summary.link().to(), true).add(name, summary, List.of(), List.of());
            }
        }
    }

    /** What to tell the voters about targets. It must be repeated, as a target may be probed less often than reports expire. */
    public synchronized List<FindingRecord> targetFindings(long nowMillis) {
        retire(id -> nowMillis - series(id, true).history().getLastUnixMillis() > DORMANT_AFTER_MILLIS, true);
        return active.values().stream()
                .filter(series -> series.history().getIsTarget() && series.isNoteworthy())
                .map(NodeAnalyzer::finding)
                .toList();
    }

    private static FindingRecord finding(TrackedSeries series) {
        return FindingRecord.newBuilder()
                .setKind("analysis")
                .setReport(series.report())
                .build();
    }

    private TrackedSeries series(NodeId id, boolean target) {
        TrackedSeries series = active.get(id);
        if (series == null) {
            SavedSeries saved = Objects.requireNonNullElseGet(
                    dormant.remove(id),
                    () -> SavedSeries.newBuilder()
                            .setId(ByteString.copyFrom(id.bytes()))
                            .setIsTarget(target)
                            .build());
            series = new TrackedSeries(
                    saved,
                    settings,
                    forests
                            && active.values().stream()
                                            .filter(TrackedSeries::hasForest)
                                            .count()
                                    < FORESTS_MAX,
                    listener);
            active.put(id, series);
        }
        return series;
    }

    private void retire(Predicate<NodeId> gone, boolean targets) {
        active.entrySet().removeIf(entry -> {
            if (entry.getValue().history().getIsTarget() != targets || !gone.test(entry.getKey())) {
                return false;
            }
            if (dormant.size() >= DORMANT_MAX) {
                dormant.remove(Collections.min(
                                dormant.entrySet(),
                                Comparator.comparingLong(old -> old.getValue().getLastUnixMillis()))
                        .getKey());
            }
            dormant.put(entry.getKey(), entry.getValue().save());
            return true;
        });
    }

    /** The reports that held at a time, or the current ones, and the changes around then on the series whose name is {@code wanted}. */
    public synchronized LocalFindingsReply findings(long millis, boolean current, Predicate<String> wanted) {
        LocalFindingsReply.Builder reply = LocalFindingsReply.newBuilder();
        List<LevelChange> changes = new ArrayList<>();
        for (TrackedSeries series : active.values()) {
            changes.addAll(series.history().getChangesList());
            if (current) {
                reply.addSeries(series.report());
            } else if (wasMeasured(series.history(), millis)) {
                reply.addSeries(TrackedSeries.reportAt(
                        series.history(), millis, series.report().getFlowsList()));
            }
        }
        for (SavedSeries series : dormant.values()) {
            changes.addAll(series.getChangesList());
            if (!current && wasMeasured(series, millis)) {
                reply.addSeries(TrackedSeries.reportAt(series, millis, List.of()));
            }
        }
        changes.removeIf(change -> {
            Duration ago = Duration.ofMillis(millis - Timestamps.toMillis(change.getOnset()));
            return ago.toHours() >= 1 || ago.toMinutes() <= -5 || !wanted.test(change.getTo());
        });
        List<LevelChange> kept = newest(changes);
        return reply.addAllChanges(kept)
                .setChangesOmitted(changes.size() - kept.size())
                .build();
    }

    /** The newest {@value #CHANGES_MAX}, oldest first. */
    static List<LevelChange> newest(List<LevelChange> changes) {
        return changes.stream()
                .sorted(Comparator.comparing(LevelChange::getOnset, Timestamps.comparator())
                        .thenComparing(LevelChange::getFrom)
                        .thenComparing(LevelChange::getTo))
                .skip(Math.max(0, changes.size() - CHANGES_MAX))
                .toList();
    }

    private static boolean wasMeasured(SavedSeriesOrBuilder series, long millis) {
        return series.getFirstUnixMillis() <= millis && millis <= series.getLastUnixMillis() + CURRENT_MILLIS;
    }

    /** Empty if this node does not measure that peer or target. */
    public synchronized OutlookReply outlook(NodeId id) {
        TrackedSeries series = active.get(id);
        return series == null ? OutlookReply.getDefaultInstance() : series.outlook();
    }

    public synchronized SavedAnalysis save() {
        return SavedAnalysis.newBuilder()
                .addAllSeries(dormant.values())
                .addAllSeries(active.values().stream().map(TrackedSeries::save).toList())
                .build();
    }

    /** Call it before the first window. */
    public synchronized void restore(SavedAnalysis saved) {
        saved.getSeriesList()
                .forEach(series -> dormant.put(NodeId.of(series.getId().toByteArray()), series));
    }
}
