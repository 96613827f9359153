package io.gossamer.metrics.rules;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.metrics.copy.SeriesView;
import io.gossamer.promql.Engine;
import io.gossamer.promql.QueryLimits;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.promql.syntax.Parser;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.PromQlSelection;
import io.gossamer.proto.RuleBatch;
import io.gossamer.proto.RuleBatchReply;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** A node's part of a batch: it evaluates the rules that need only its own series, and says for which others it holds data. */
final class RuleShard {
    private final String node;
    private final Function<List<String>, SeriesView> views;
    private final Telemetry telemetry;
    private final Recorder recorder;
    private final Recorder asLeader;
    private final LongSupplier samplesMax;
    private final LongSupplier nanoTime;

    /** @param asLeader stores the results that this node computes for the whole mesh while it leads */
    RuleShard(
            String node,
            Function<List<String>, SeriesView> views,
            Telemetry telemetry,
            Recorder recorder,
            Recorder asLeader,
            LongSupplier samplesMax,
            LongSupplier nanoTime) {
        this.node = node;
        this.views = views;
        this.telemetry = telemetry;
        this.recorder = recorder;
        this.asLeader = asLeader;
        this.samplesMax = samplesMax;
        this.nanoTime = nanoTime;
    }

    /** Blocks. Each task gets half of the time that is left, so that a slow one does not fail the others. */
    RuleBatchReply.Builder answer(RuleBatch batch, long deadlineNanos) {
        SeriesView view = views.apply(batch.getMissingList());
        RuleBatchReply.Builder reply = RuleBatchReply.newBuilder().addAllCopies(view.copies());
        endMovedAndRemoved(batch);
        long bytes = 0;
        for (int i = 0; i < batch.getTasksCount(); i++) {
            long end = deadlineNanos - (deadlineNanos - nanoTime.getAsLong()) / 2;
            BooleanSupplier expired = () ->
                    nanoTime.getAsLong() - end > 0 || Thread.currentThread().isInterrupted();
            RuleBatchReply.Result.Builder result = RuleBatchReply.Result.newBuilder();
            Set<String> partitions = new HashSet<>();
            try {
                run(batch, batch.getTasks(i), view, expired, partitions, result);
            } catch (QueryException | CallFailure | IllegalArgumentException failed) {
                result.setError(String.valueOf(failed.getMessage()));
            }
            int size = result.getSamplesCount() == 0 ? 0 : result.build().getSerializedSize();
            if (bytes + size > RuleLimits.REPLY_BYTES_MAX) {
                result.clearSamples().setError("the results of the group are too large");
            } else {
                bytes += size;
            }
            partitions.forEach(value -> result.addPartitions(Labels.fingerprint(value)));
            if (!partitions.isEmpty() || !result.getError().isEmpty()) {
                reply.putResults(i, result.build());
            }
        }
        return reply;
    }

    /** Ends the series that this node has recorded for rules that are gone, or whose results are now stored elsewhere. */
    private void endMovedAndRemoved(RuleBatch batch) {
        long time = batch.getTimeMillis();
        if (batch.getRuleIdsCount() > 0) {
            Set<String> rules = Set.copyOf(batch.getRuleIdsList());
            recorder.endOthers(batch.getGroup(), rules, time);
            asLeader.endOthers(batch.getGroup(), batch.getLeader().equals(node) ? rules : Set.of(), time);
        }
        for (RuleBatch.Task task : batch.getTasksList()) {
            if (task.getRecordedByLeader()) {
                recorder.end(task.getId(), time);
            } else if (task.getRecordCount() > 0) {
                asLeader.end(task.getId(), time);
            }
        }
    }

    private static void select(SeriesSource series, List<PromQlSelection> selections, Consumer<Labels> visitor) {
        selections.forEach(wanted -> series.selectLabels(
                Parser.parseMatchers(wanted.getSelector()), wanted.getFromMillis(), wanted.getToMillis(), visitor));
    }

    /** Hashes of those partitions that only the copy of a missing node has. */
    private static Set<Long> onlyCopied(RuleBatch.Task task, long time, SeriesView view, Set<String> partitions) {
        if (view.live().isEmpty() || partitions.isEmpty()) {
            return Set.of();
        }
        Set<String> copied = new HashSet<>(partitions);
        select(
                view.live().get(),
                task.getQuery().isEmpty() ? task.getSelectionsList() : new RuleQuery(task.getQuery()).selections(time),
                labels -> copied.remove(labels.get(task.getPartition())));
        return copied.stream().map(value -> Labels.fingerprint(value)).collect(Collectors.toSet());
    }

    private void run(
            RuleBatch batch,
            RuleBatch.Task task,
            SeriesView view,
            BooleanSupplier expired,
            Set<String> partitions,
            RuleBatchReply.Result.Builder result) {
        long time = batch.getTimeMillis();
        if (task.hasLogs()) {
            telemetry.countLogs(task.getLogs(), expired).forEach((service, count) -> {
                partitions.add(node);
                result.addSamplesBuilder()
                        .putLabels("service", service)
                        .putLabels("node", node)
                        .setValue(count.doubleValue());
            });
            return;
        }
        SeriesSource series = view.all();
        Consumer<Labels> note = labels -> partitions.add(labels.get(task.getPartition()));
        select(series, task.getSelectionsList(), note);
        if (task.getQuery().isEmpty()) {
            result.addAllOnlyCopied(onlyCopied(task, time, view, partitions));
            return;
        }
        SeriesSource noting = (matchers, from, to, visitor) -> series.select(matchers, from, to, (labels, samples) -> {
            note.accept(labels);
            visitor.accept(labels, samples);
        });
        List<QueryResult.Series> found = Engine.query(
                        task.getQuery(), Steps.instant(time), new QueryLimits(samplesMax.getAsLong(), expired), noting)
                .series();
        Set<Long> copied = onlyCopied(task, time, view, partitions);
        result.addAllOnlyCopied(copied);
        checkLimit(task.getLimit(), found.size());
        if (task.getRecordCount() > 0) {
            recorder.record(
                    new Recorder.Owner(batch.getGroup(), batch.getIntervalMillis()),
                    task.getId(),
                    found,
                    task.getRecordMap(),
                    time,
                    labels ->
                            !copied.isEmpty() && copied.contains(Labels.fingerprint(labels.get(task.getPartition()))));
            return;
        }
        found.stream()
                .limit(RuleLimits.ALERTS_PER_RULE_MAX + 1)
                .forEach(each -> result.addSamplesBuilder()
                        .putAllLabels(each.labels().toMap())
                        .setValue(each.samples().value(0)));
    }

    static void checkLimit(int limit, int size) {
        if (limit > 0 && size > limit) {
            throw QueryException.execution("exceeded the group's limit of " + limit + " with " + size + " series");
        }
    }
}
