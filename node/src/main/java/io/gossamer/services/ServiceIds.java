package io.gossamer.services;

import io.gossamer.proto.ServiceHealthReport.Requests;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Deployment;
import io.gossamer.storage.trace.Origin;
import io.gossamer.topology.ServiceId;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.Map;

/** Reads the identity of a service from its telemetry. */
public final class ServiceIds {
    private ServiceIds() {}

    public static ServiceId of(Origin origin) {
        Deployment deployment = Deployment.of(origin);
        return new ServiceId(origin.service(), deployment.environment(), deployment.namespace());
    }

    /** The same from resource attributes as text. */
    public static ServiceId of(String name, Map<String, String> resource) {
        Resource.Builder attributes = Resource.newBuilder().addAttributes(Attributes.of(Attributes.SERVICE_NAME, name));
        resource.forEach((key, value) -> attributes.addAttributes(Attributes.of(key, value)));
        return of(new Origin(attributes.build(), "", InstrumentationScope.getDefaultInstance(), ""));
    }

    static ServiceId of(Requests requests) {
        return new ServiceId(requests.getService(), requests.getEnvironment(), requests.getNamespace());
    }
}
