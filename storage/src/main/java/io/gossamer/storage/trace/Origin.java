package io.gossamer.storage.trace;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The resource and instrumentation scope that produced a record. Equality ignores {@link #node}. */
public final class Origin {
    /** The scope of spans that arrived in Zipkin's format. */
    public static final String ZIPKIN_SCOPE = "gossamer.zipkin";

    private final Resource resource;
    private final String resourceSchemaUrl;
    private final InstrumentationScope scope;
    private final String scopeSchemaUrl;
    private final String node;
    private final String service;
    private final boolean zipkin;
    private volatile long contentHash;
    private volatile int encodedBytes;
    private volatile long elements;

    public Origin(Resource resource, String resourceSchemaUrl, InstrumentationScope scope, String scopeSchemaUrl) {
        this(resource, resourceSchemaUrl, scope, scopeSchemaUrl, "");
    }

    private Origin(
            Resource resource,
            String resourceSchemaUrl,
            InstrumentationScope scope,
            String scopeSchemaUrl,
            String node) {
        this.resource = resource;
        this.resourceSchemaUrl = resourceSchemaUrl;
        this.scope = scope;
        this.scopeSchemaUrl = scopeSchemaUrl;
        this.node = node;
        this.zipkin = scope.getName().equals(ZIPKIN_SCOPE);
        this.service = Attributes.text(resource.getAttributesList(), Attributes.SERVICE_NAME);
    }

    /** Returns an origin that has only a service name. */
    public static Origin of(String service) {
        return new Origin(
                Resource.newBuilder()
                        .addAttributes(Attributes.of(Attributes.SERVICE_NAME, service))
                        .build(),
                "",
                InstrumentationScope.getDefaultInstance(),
                "");
    }

    public Resource resource() {
        return resource;
    }

    public String resourceSchemaUrl() {
        return resourceSchemaUrl;
    }

    public InstrumentationScope scope() {
        return scope;
    }

    public String scopeSchemaUrl() {
        return scopeSchemaUrl;
    }

    public String service() {
        return service;
    }

    /** The node that first received the record, or empty if this node did. */
    public String node() {
        return node;
    }

    public boolean isZipkin() {
        return zipkin;
    }

    public Origin withNode(String name) {
        if (name.equals(node)) {
            return this;
        }
        Origin copy = new Origin(resource, resourceSchemaUrl, scope, scopeSchemaUrl, name);
        copy.contentHash = contentHash();
        return copy;
    }

    long contentHash() {
        if (contentHash == 0) {
            contentHash = Hashes.of(encode());
        }
        return contentHash;
    }

    int encodedBytes() {
        if (encodedBytes == 0) {
            encodedBytes = encode().length;
        }
        return encodedBytes;
    }

    long elements() {
        if (elements == 0) {
            elements = RecordBudget.elements(resource.getAttributesList())
                    + RecordBudget.elements(scope.getAttributesList());
        }
        return elements;
    }

    byte[] encode() {
        return ResourceSpans.newBuilder()
                .setResource(resource)
                .setSchemaUrl(resourceSchemaUrl)
                .addScopeSpans(ScopeSpans.newBuilder().setScope(scope).setSchemaUrl(scopeSchemaUrl))
                .build()
                .toByteArray();
    }

    static Origin decode(ByteString bytes, String node) throws IOException {
        ResourceSpans outer = ResourceSpans.parseFrom(bytes);
        ScopeSpans inner = outer.getScopeSpans(0);
        return new Origin(outer.getResource(), outer.getSchemaUrl(), inner.getScope(), inner.getSchemaUrl(), node);
    }

    /** Compares hashes, as the store does: a resource can be huge, and origins are compared once per span. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof Origin that && contentHash() == that.contentHash());
    }

    @Override
    public int hashCode() {
        return Long.hashCode(contentHash());
    }

    @Override
    public String toString() {
        return Attributes.toMap(resource.getAttributesList()) + " " + scope.getName();
    }
}
