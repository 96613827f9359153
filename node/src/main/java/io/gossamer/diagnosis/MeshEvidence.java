package io.gossamer.diagnosis;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.sample.Period;
import io.gossamer.diagnosis.sample.Sampler;
import io.gossamer.diagnosis.spans.Baseline;
import io.gossamer.diagnosis.spans.Explainer;
import io.gossamer.diagnosis.spans.Sample;
import io.gossamer.history.changes.ChangeLog;
import io.gossamer.history.hosts.HostEvidence;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Change;
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.telemetry.query.StoreQueries;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Gathers the evidence of one analysis from the mesh, and remembers what could not be checked. */
final class MeshEvidence implements Evidence {
    private static final long CHANGES_TIMEOUT_SECONDS = 2;
    private static final long BEFORE_NANOS = Duration.ofMinutes(5).toNanos();

    private final AnalysisNodes nodes;
    private final StoreQueries queries;
    private final HostEvidence hosts;
    private final ChangeLog changes;
    private final Set<String> warnings = new TreeSet<>();

    MeshEvidence(AnalysisNodes nodes, StoreQueries queries, HostEvidence hosts, ChangeLog changes) {
        this.nodes = nodes;
        this.queries = queries;
        this.hosts = hosts;
        this.changes = changes;
    }

    @Override
    public Sampler.Nodes nodes() {
        return nodes;
    }

    @Override
    public Explanation explain(Sample sample, Baseline baseline, Scope scope) {
        MeshInfrastructure infrastructure = infrastructure(scope.range(), scope.baseline(), scope.firing());
        Explainer.Context context =
                new Explainer.Context(infrastructure, scope.absent(), changes(scope.range()), scope.failing());
        Explanation explanation =
                infrastructure.qualify(Explainer.explain(sample, baseline, context, scope.service()), nodes.silent());
        warnings.addAll(infrastructure.warnings);
        return explanation;
    }

    /** The resources that ran short on any host. */
    List<HostFinding> shortages(TimeRange range, Period baseline) {
        MeshInfrastructure infrastructure = infrastructure(range, baseline, List.of());
        List<HostFinding> shortages = infrastructure.shortages(Set.of());
        warnings.addAll(infrastructure.warnings);
        return shortages;
    }

    private List<Change> changes(TimeRange range) {
        try {
            return changes.list(
                            (range.fromNanos() - CauseThresholds.CHANGE_NANOS) / 1_000_000,
                            range.toNanos() / 1_000_000 + 1)
                    .get(CHANGES_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .getChangesList();
        } catch (ExecutionException | TimeoutException | CallFailure failed) {
            warnings.add("The list of changes was not checked, because some nodes did not answer in time.");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return List.of();
    }

    private MeshInfrastructure infrastructure(TimeRange range, Period baseline, List<AlertRecord> firing) {
        TimeRange before = baseline.isEmpty()
                ? new TimeRange(Math.max(0, range.fromNanos() - BEFORE_NANOS), range.fromNanos())
                : baseline.ranges().get(baseline.ranges().size() - 1);
        return new MeshInfrastructure(queries, hosts::findings, firing, lastDay(range), lastDay(before));
    }

    /** Host samples are not thinned as spans are, so a long range is judged by its end. */
    private static TimeRange lastDay(TimeRange range) {
        long end = range.toNanos() / 1_000_000 + 1;
        return TimeRange.checkedMillis(
                Math.max(range.fromNanos() / 1_000_000, end - Duration.ofDays(1).toMillis()), end);
    }

    @Override
    public boolean isComplete() {
        return nodes.missing().isEmpty();
    }

    QueryCoverage.Builder coverage() {
        return nodes.coverage().addAllWarnings(warnings);
    }
}
