package io.gossamer.metrics.otlp;

import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.promql.model.Labels;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.Condition;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.Origin;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps resources apart that have the same {@code job} and {@code instance}. One of them owns the plain series. The points of the others
 * are marked with their resource's hash, as one more attribute. The hidden series record who was marked, so a restart changes no series.
 * Not thread-safe.
 */
final class SharedTargets {
    /** Resources that are remembered. Beyond that, all are forgotten and read from the store again. */
    private static final int RESOURCES_MAX = 20_000;

    /** @param deployment the attributes that {@link Streams} keeps, of which a restart changes none */
    private record Sender(String hash, Map<String, String> deployment) {
        static Sender of(Resource kept) {
            Map<String, String> attributes = Attributes.toMap(kept.getAttributesList());
            return new Sender(String.valueOf(attributes.remove(Streams.RESOURCE_HASH)), attributes);
        }
    }

    /** The resources of one job and instance, by hash. */
    private static final class Target {
        final Map<String, Boolean> marked = new HashMap<>();
        final Set<Map<String, String>> plainDeployments = new HashSet<>();

        /** Unknown until a resource that was never marked sends a point. */
        @Nullable
        String owner;

        long ownerNanos;

        boolean mayOwn(Sender sender, MetricSample point) {
            Boolean wasMarked = marked.get(sender.hash);
            if (wasMarked != null) {
                return !wasMarked && (owner == null || owner.equals(sender.hash));
            }
            // An instance with an id keeps its series through a restart, which changes its process id or version.
            return marked.isEmpty()
                    || (sender.deployment.containsKey("service.instance.id")
                            && plainDeployments.contains(sender.deployment)
                            && (point.startNanos() == 0 ? point.timeNanos() : point.startNanos()) > ownerNanos);
        }

        void note(Sender sender, boolean isMarked) {
            marked.merge(sender.hash, isMarked, Boolean::logicalOr);
            if (!isMarked) {
                plainDeployments.add(sender.deployment);
            }
        }
    }

    private record Claim(Sender sender, Target target) {}

    private final LocalSeries series;
    private final String node;
    private final Map<Labels, Target> targets = new HashMap<>();
    private int remembered;

    SharedTargets(LocalSeries series, String node) {
        this.series = series;
        this.node = node;
    }

    /** Returns the points in order, marked where necessary. Resources without a stored point since {@code sinceMillis} no longer count. */
    List<MetricSample> separate(List<MetricSample> points, long sinceMillis) throws StorageException {
        if (remembered > RESOURCES_MAX) {
            targets.clear();
            remembered = 0;
        }
        Map<Origin, Claim> claims = new HashMap<>();
        List<MetricSample> separate = new ArrayList<>(points.size());
        for (MetricSample point : points) {
            Claim claim = claims.get(point.origin());
            if (claim == null) {
                claim = new Claim(
                        Sender.of(Streams.kept(point.origin())),
                        target(OtlpTranslator.target(point.origin(), node), sinceMillis));
                claims.put(point.origin(), claim);
                remembered += claim.target.marked.containsKey(claim.sender.hash) ? 0 : 1;
            }
            separate.add(owns(claim.sender, claim.target, point) ? point : mark(point, claim.sender));
        }
        return separate;
    }

    private static boolean owns(Sender sender, Target target, MetricSample point) {
        boolean owns = sender.hash.equals(target.owner);
        if (!owns) {
            owns = target.mayOwn(sender, point);
            target.note(sender, !owns);
        }
        if (owns) {
            target.owner = sender.hash;
            target.ownerNanos = Math.max(target.ownerNanos, point.timeNanos());
        }
        return owns;
    }

    /** The hash is that of the sender in {@code gossamer metrics}. */
    private static MetricSample mark(MetricSample point, Sender sender) {
        List<KeyValue> attributes = new ArrayList<>(point.attributes());
        attributes.add(Attributes.of(Streams.RESOURCE_HASH, sender.hash));
        return point.withAttributes(attributes);
    }

    private Target target(Labels labels, long sinceMillis) throws StorageException {
        Target known = targets.get(labels);
        if (known != null) {
            return known;
        }
        Target target = new Target();
        List<Condition> conditions = labels.toMap().entrySet().stream()
                .map(label ->
                        new Condition(label.getKey(), Optional.of(Set.of(label.getValue())), label.getValue()::equals))
                .toList();
        series.open().selectLabels(conditions, sinceMillis, Long.MAX_VALUE, pairs -> {
            Labels stored = Labels.wrap(pairs);
            if (stored.metricName().equals(LocalSeries.HIDDEN)) {
                Streams.Stream.find(stored)
                        .ifPresent(stream -> target.note(Sender.of(stream.resource()), stream.isMarked()));
            }
        });
        targets.put(labels, target);
        remembered++;
        return target;
    }
}
