package io.gossamer.storage.trace;

import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Helpers for OTLP attributes, and the names of the attributes that Gossamer adds. */
public final class Attributes {
    public static final String SERVICE_NAME = "service.name";
    public static final String NODE = "gossamer.node";
    public static final String SHARED = "gossamer.shared";
    public static final String DEBUG = "gossamer.debug";
    public static final String TRUNCATED = "gossamer.truncated";
    public static final String REPAIRED = "gossamer.repaired";
    public static final String LOCAL_IPV4 = "gossamer.local.ipv4";
    public static final String LOCAL_IPV6 = "gossamer.local.ipv6";
    public static final String LOCAL_PORT = "gossamer.local.port";
    public static final String REMOTE_SERVICE = "gossamer.remote.service";
    public static final String REMOTE_IPV4 = "gossamer.remote.ipv4";
    public static final String REMOTE_IPV6 = "gossamer.remote.ipv6";
    public static final String REMOTE_PORT = "gossamer.remote.port";

    private Attributes() {}

    public static KeyValue of(String key, String value) {
        return of(key, AnyValue.newBuilder().setStringValue(value).build());
    }

    public static KeyValue of(String key, long value) {
        return of(key, AnyValue.newBuilder().setIntValue(value).build());
    }

    public static KeyValue of(String key, boolean value) {
        return of(key, AnyValue.newBuilder().setBoolValue(value).build());
    }

    public static KeyValue of(String key, AnyValue value) {
        return KeyValue.newBuilder().setKey(key).setValue(value).build();
    }

    public static @Nullable AnyValue find(List<KeyValue> attributes, String key) {
        for (int i = 0; i < attributes.size(); i++) {
            if (attributes.get(i).getKey().equals(key)) {
                return attributes.get(i).getValue();
            }
        }
        return null;
    }

    /** Returns an attribute as text, or the empty string if it is absent. */
    public static String text(List<KeyValue> attributes, String key) {
        AnyValue value = find(attributes, key);
        return value == null ? "" : text(value);
    }

    /** Returns the text by which a value is shown and searched. */
    public static String text(AnyValue value) {
        return switch (value.getValueCase()) {
            case STRING_VALUE -> value.getStringValue();
            case BOOL_VALUE -> Boolean.toString(value.getBoolValue());
            case INT_VALUE -> Long.toString(value.getIntValue());
            case DOUBLE_VALUE -> Double.toString(value.getDoubleValue());
            case BYTES_VALUE ->
                Base64.getEncoder().encodeToString(value.getBytesValue().toByteArray());
            case ARRAY_VALUE ->
                value.getArrayValue().getValuesList().stream()
                        .map(Attributes::text)
                        .collect(Collectors.joining(",", "[", "]"));
            case KVLIST_VALUE -> toMap(value.getKvlistValue().getValuesList()).toString();
            default -> "";
        };
    }

    /** A hash for caches that is cheaper than protobuf's, and free when the strings have been hashed before. */
    public static int quickHash(KeyValue attribute) {
        AnyValue value = attribute.getValue();
        return (attribute.getKey().hashCode() + value.getStringValue().hashCode() + (int) value.getIntValue())
                        * 0x9E3779B9
                >>> 16;
    }

    /** Returns the attributes as text, sorted by key. */
    public static Map<String, String> toMap(List<KeyValue> attributes) {
        Map<String, String> map = new TreeMap<>();
        attributes.forEach(attribute -> map.put(attribute.getKey(), text(attribute.getValue())));
        return map;
    }
}
