package io.gossamer.storage.trace;

import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.List;
import java.util.function.UnaryOperator;

/** Where a service runs, from its resource attributes. A value that is not known is empty. */
public record Deployment(String environment, String namespace, String version, String zone) {
    public static final Deployment NONE = new Deployment("", "", "", "");

    public static Deployment of(Origin origin) {
        List<KeyValue> resource = origin.resource().getAttributesList();
        return of(key -> Attributes.text(resource, key));
    }

    /** @param resource gives an attribute's text, or an empty one */
    public static Deployment of(UnaryOperator<String> resource) {
        return new Deployment(
                first(resource, "deployment.environment.name", "deployment.environment"),
                first(resource, "service.namespace", "k8s.namespace.name"),
                resource.apply("service.version"),
                resource.apply("cloud.availability_zone"));
    }

    private static String first(UnaryOperator<String> resource, String key, String otherKey) {
        String value = resource.apply(key);
        return value.isEmpty() ? resource.apply(otherKey) : value;
    }

    /** Whether this has every value that the filter sets. */
    public boolean matches(Deployment filter) {
        return (filter.environment.isEmpty() || filter.environment.equals(environment))
                && (filter.namespace.isEmpty() || filter.namespace.equals(namespace))
                && (filter.version.isEmpty() || filter.version.equals(version))
                && (filter.zone.isEmpty() || filter.zone.equals(zone));
    }
}
