package io.gossamer.storage.trace;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.util.ArrayList;
import java.util.List;

/**
 * One OTLP data point with its metric and origin.
 *
 * @param metric the metric without data points
 * @param point a number, histogram, exponential histogram or summary data point
 */
public record MetricSample(Origin origin, Metric metric, Message point) {
    public static List<MetricSample> of(List<ResourceMetrics> resources) {
        List<MetricSample> samples = new ArrayList<>();
        for (ResourceMetrics resource : resources) {
            for (ScopeMetrics scope : resource.getScopeMetricsList()) {
                Origin origin = new Origin(
                        resource.getResource(), resource.getSchemaUrl(), scope.getScope(), scope.getSchemaUrl());
                scope.getMetricsList().forEach(metric -> split(origin, metric, samples));
            }
        }
        return samples;
    }

    private static void split(Origin origin, Metric metric, List<MetricSample> samples) {
        FieldDescriptor dataField =
                Metric.getDescriptor().findFieldByNumber(metric.getDataCase().getNumber());
        if (dataField == null) {
            return;
        }
        Message data = (Message) metric.getField(dataField);
        FieldDescriptor points = data.getDescriptorForType().findFieldByName("data_points");
        Metric bare = metric.toBuilder()
                .setField(dataField, data.toBuilder().clearField(points).build())
                .build();
        for (Object point : (List<?>) data.getField(points)) {
            samples.add(new MetricSample(origin, bare, (Message) point));
        }
    }

    public List<KeyValue> attributes() {
        return ((List<?>) point.getField(field("attributes")))
                .stream().map(KeyValue.class::cast).toList();
    }

    public long timeNanos() {
        return (Long) point.getField(field("time_unix_nano"));
    }

    public long startNanos() {
        return (Long) point.getField(field("start_time_unix_nano"));
    }

    public MetricSample withPoint(Message replacement) {
        return new MetricSample(origin, metric, replacement);
    }

    public MetricSample withAttributes(List<KeyValue> attributes) {
        return withPoint(
                point.toBuilder().setField(field("attributes"), attributes).build());
    }

    public MetricSample withTime(long nanos) {
        return withPoint(
                point.toBuilder().setField(field("time_unix_nano"), nanos).build());
    }

    private FieldDescriptor field(String name) {
        return point.getDescriptorForType().findFieldByName(name);
    }
}
