package io.gossamer.metrics.otlp;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.promql.model.Labels;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.MetricSeries;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.DataPoints;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Names streams. A stream is an OTLP metric with one resource, scope and set of attributes. It has a hidden series per writer, whose labels
 * keep what Prometheus' names lose. That series has one sample per point: the bits of the start time if Prometheus' series give back the
 * rest, and otherwise the point itself. An instance caches what the points of one request share.
 */
final class Streams {
    /** The metric's OpenTelemetry name. */
    static final String NAME = "name";

    static final String WRITER = "writer";

    /** An attribute of each kept resource, and of the points that {@link SharedTargets} marks. */
    static final String RESOURCE_HASH = "gossamer.resource";

    /** A whole resource can have megabytes. These are the attributes that readers use. */
    private static final Set<String> KEPT = Set.of(
            "service.name",
            "service.namespace",
            "service.instance.id",
            "deployment.environment",
            "deployment.environment.name",
            "k8s.namespace.name",
            "k8s.pod.name");

    /** @param shape holds the attributes of any type of point, and the bounds of a histogram */
    record Stream(Metric metric, Resource resource, HistogramDataPoint shape) {
        /** Empty for labels that were not made here. */
        static Optional<Stream> find(Labels hidden) {
            try {
                Base64.Decoder text = Base64.getDecoder();
                return Optional.of(new Stream(
                        Metric.parseFrom(text.decode(hidden.get("metric"))),
                        Resource.parseFrom(text.decode(hidden.get("resource"))),
                        HistogramDataPoint.parseFrom(text.decode(hidden.get("shape")))));
            } catch (InvalidProtocolBufferException | IllegalArgumentException foreign) {
                return Optional.empty();
            }
        }

        boolean isMarked() {
            return !Attributes.text(shape.getAttributesList(), RESOURCE_HASH).isEmpty();
        }

        MetricSeries describe(long id, String instance) {
            Map<String, String> sender = new TreeMap<>(Attributes.toMap(resource.getAttributesList()));
            sender.put("instance", instance);
            Map<String, String> attributes = Attributes.toMap(shape.getAttributesList());
            attributes.remove(RESOURCE_HASH);
            return new MetricSeries(
                    id,
                    Attributes.text(resource.getAttributesList(), Attributes.SERVICE_NAME),
                    metric.getName(),
                    metric.getUnit(),
                    metric.getDescription(),
                    DataPoints.type(metric),
                    !metric.hasGauge() && !DataPoints.isDelta(metric),
                    metric.getSum().getIsMonotonic(),
                    attributes,
                    sender);
        }
    }

    private final Map<Origin, String> resources = new HashMap<>();

    /** The labels that all hidden series of the point's stream have. */
    Labels key(MetricSample point) {
        HistogramDataPoint.Builder shape = HistogramDataPoint.newBuilder()
                .addAllAttributes(point.attributes().stream()
                        .sorted(Comparator.comparing(KeyValue::getKey))
                        .toList());
        if (point.point() instanceof HistogramDataPoint histogram) {
            shape.addAllExplicitBounds(histogram.getExplicitBoundsList());
        }
        return Labels.of(Map.of(
                Labels.NAME,
                LocalSeries.HIDDEN,
                NAME,
                point.metric().getName(),
                "metric",
                encode(point.metric()),
                "origin",
                Integer.toHexString(point.origin().hashCode()),
                "resource",
                resources.computeIfAbsent(point.origin(), origin -> encode(kept(origin))),
                "shape",
                encode(shape.build())));
    }

    /** The hidden series that belongs to Prometheus' series with these labels. */
    static Labels hidden(Labels key, Labels visible, int writer) {
        Map<String, String> labels = key.toMap();
        labels.put("job", visible.get("job"));
        labels.put("instance", visible.get("instance"));
        labels.put(WRITER, writer == 1 ? "" : Integer.toString(writer));
        return Labels.of(labels);
    }

    /** A hash stands for the other attributes, so that processes stay apart. */
    static Resource kept(Origin origin) {
        Resource whole = origin.resource();
        long hash =
                Labels.fingerprint(Attributes.toMap(whole.getAttributesList()).toString());
        return Resource.newBuilder()
                .addAllAttributes(whole.getAttributesList().stream()
                        .filter(attribute -> KEPT.contains(attribute.getKey()))
                        .toList())
                .addAttributes(Attributes.of(RESOURCE_HASH, hash))
                .build();
    }

    private static String encode(Message message) {
        return Base64.getEncoder().encodeToString(message.toByteArray());
    }
}
