package io.gossamer.storage.trace;

import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.List;

/** Where a service runs, from its resource attributes. A value that is not known is empty. */
public record Deployment(String environment, String namespace, String version, String zone) {
    public static final Deployment NONE = new Deployment("", "", "", "");

    public static Deployment of(Origin origin) {
        List<KeyValue> resource = origin.resource().getAttributesList();
        return new Deployment(
                first(resource, "deployment.environment.name", "deployment.environment"),
                first(resource, "service.namespace", "k8s.namespace.name"),
                Attributes.text(resource, "service.version"),
                Attributes.text(resource, "cloud.availability_zone"));
    }

    private static String first(List<KeyValue> attributes, String key, String otherKey) {
        String value = Attributes.text(attributes, key);
        return value.isEmpty() ? Attributes.text(attributes, otherKey) : value;
    }

    /** Whether this has every value that the filter sets. */
    public boolean matches(Deployment filter) {
        return (filter.environment.isEmpty() || filter.environment.equals(environment))
                && (filter.namespace.isEmpty() || filter.namespace.equals(namespace))
                && (filter.version.isEmpty() || filter.version.equals(version))
                && (filter.zone.isEmpty() || filter.zone.equals(zone));
    }
}
