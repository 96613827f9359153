package io.gossamer.core.http.openapi;

import static io.gossamer.core.http.openapi.JsonTree.object;
import static io.gossamer.core.http.openapi.JsonTree.put;

import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import io.gossamer.core.environment.Version;
import io.gossamer.core.http.HttpRoute;
import io.gossamer.core.http.JsonApi;
import io.gossamer.core.http.Operation;
import io.gossamer.core.http.message.QueryParameters;
import io.gossamer.core.http.message.RangeParameters;
import io.gossamer.core.rpc.Permission;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.netty.handler.codec.http.HttpMethod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Builds the OpenAPI 3.1 document of the routes that have an {@link Operation}. */
final class OpenApiDocument {
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
    private static final String DESCRIPTION = """
            Every node answers every call. Replies use protobuf's JSON mapping: 64-bit integers are strings, enums are names, and a \
            number that is not finite is the string NaN, Infinity or -Infinity. An absent property is unknown, never zero. Later \
            releases add properties and enum values. A reply lists the nodes that did not answer in `unreached` or \
            `coverage.missing`. Tokens are accepted only over TLS; a node with authentication turned off needs none.""";

    private final ProtoComments comments = new ProtoComments();
    private final Schemas schemas = new Schemas(comments);

    private OpenApiDocument() {}

    static String print(List<HttpRoute> routes) {
        return new OpenApiDocument().build(routes).toString();
    }

    private JsonObject build(List<HttpRoute> routes) {
        JsonObject paths = new JsonObject();
        for (HttpRoute route :
                routes.stream().sorted(Comparator.comparing(HttpRoute::pattern)).toList()) {
            route.operation().ifPresent(operation -> {
                if (!paths.has(route.pattern())) {
                    paths.add(route.pattern(), new JsonObject());
                }
                paths.getAsJsonObject(route.pattern())
                        .add(route.method().name().toLowerCase(Locale.ROOT), operation(route, operation));
            });
        }
        JsonObject info = object("title", "Gossamer", "version", Version.get(), "description", DESCRIPTION);
        put(info, "license", object("name", "Apache-2.0", "identifier", "Apache-2.0"));
        JsonObject document = object("openapi", "3.1.0", "info", info, "servers", List.of(object("url", "/")));
        put(document, "security", List.of(object("token", List.of()), object("basic", List.of())));
        return put(document, "paths", paths, "components", components());
    }

    private JsonObject components() {
        JsonObject properties = object(
                "error", object("type", "string", "description", "The cause."),
                "hint", object("type", "string", "description", "The next step; may be empty."));
        JsonObject error = schemas.define(
                "Error", object("type", "object", "properties", properties, "required", List.of("error", "hint")));
        JsonObject responses = object(
                "Unauthenticated", response("No valid token, or no TLS.", "application/json", error),
                "Forbidden",
                        response("The token's role, or the Host or Origin, is refused.", "application/json", error),
                "Failure",
                        response(
                                "400: invalid request. 404: not found. 409: not possible in this state. 503: busy, or no leader. 504: timeout.",
                                "application/json",
                                error));
        JsonObject security = object(
                "token", object("type", "http", "scheme", "bearer", "description", "From `gossamer token create`."),
                "basic", object("type", "http", "scheme", "basic", "description", "The token as the password."));
        return object("schemas", schemas.all(), "responses", responses, "securitySchemes", security);
    }

    private JsonObject operation(HttpRoute route, Operation operation) {
        Optional<MethodDescriptor> rpc = operation.rpc().map(OpenApiDocument::descriptor);
        String permission = route.permission().name().toLowerCase(Locale.ROOT);
        String comment = operation.summary().isEmpty() ? rpc.map(comments::of).orElse("") : operation.summary();
        JsonObject json = object(
                "operationId", id(route),
                "tags", List.of(rpc.map(method -> method.getService().getName()).orElse("Other")),
                "summary", comment.isEmpty() ? rpc.orElseThrow().getName() : comment.split("(?<=\\.) ", 2)[0],
                "description", (comment + " Permission: " + permission + ".").strip(),
                "x-permission", permission);
        if (route.permission() == Permission.PUBLIC) {
            put(json, "security", List.of());
        }
        boolean hasBody = route.method().equals(HttpMethod.POST) && operation.reply() == Operation.Reply.MESSAGE;
        if (hasBody) {
            JsonObject schema = body(rpc.orElseThrow());
            put(json, "requestBody", put(response("", "application/json", schema), "required", true));
        }
        List<FieldDescriptor> fields = rpc.filter(method -> !hasBody)
                .map(method -> QueryParameters.fields(method.getInputType()))
                .orElse(List.of());
        JsonObject responses = object(
                "200", success(operation, rpc),
                "401", object("$ref", "#/components/responses/Unauthenticated"),
                "403", object("$ref", "#/components/responses/Forbidden"),
                "default", object("$ref", "#/components/responses/Failure"));
        return put(json, "parameters", parameters(route, operation, fields), "responses", responses);
    }

    private JsonObject body(MethodDescriptor rpc) {
        List<String> required = rpc.getInputType().getFields().stream()
                .filter(field -> isRequired(field, rpc))
                .map(FieldDescriptor::getJsonName)
                .toList();
        JsonObject schema = schemas.request(rpc.getInputType());
        return required.isEmpty() ? schema : put(schema, "type", "object", "required", required);
    }

    /** A field's comment begins with "required", or with "required by" and those of its message's RPCs that need it. */
    private boolean isRequired(FieldDescriptor field, MethodDescriptor rpc) {
        String comment = comments.of(field);
        return comment.startsWith("required by ")
                ? List.of(comment.split(":", 2)[0].split(" ")).contains(rpc.getName())
                : comment.startsWith("required");
    }

    private static MethodDescriptor descriptor(io.grpc.MethodDescriptor<?, ?> rpc) {
        return ((ProtoMethodDescriptorSupplier) Objects.requireNonNull(rpc.getSchemaDescriptor()))
                .getMethodDescriptor();
    }

    /** {@code /api/v1/jobs/{name}/{event}} becomes {@code jobsNameEvent}. */
    private static String id(HttpRoute route) {
        return Pattern.compile("\\W+(\\w?)")
                .matcher(route.pattern().substring(JsonApi.PREFIX.length() + 1))
                .replaceAll(separator -> separator.group(1).toUpperCase(Locale.ROOT));
    }

    private List<JsonObject> parameters(HttpRoute route, Operation operation, List<FieldDescriptor> fields) {
        List<String> variables = VARIABLE.matcher(route.pattern())
                .results()
                .map(variable -> variable.group(1))
                .toList();
        List<JsonObject> parameters = new ArrayList<>();
        variables.forEach(name -> parameters.add(
                object("name", name, "in", "path", "required", true, "schema", object("type", "string"))));
        fields.stream()
                .filter(field -> !variables.contains(field.getName())
                        && !operation.omitted().contains(field.getName())
                        && !RangeParameters.isLookback(field))
                .forEach(field -> parameters.add(
                        parameter(field, descriptor(operation.rpc().orElseThrow()))));
        return parameters;
    }

    private JsonObject parameter(FieldDescriptor field, MethodDescriptor rpc) {
        String name = QueryParameters.name(field);
        boolean ofRange = RangeParameters.name(field).isPresent();
        boolean isText = ofRange || field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
        String description = comments.of(field);
        if (isText) {
            String forms = name.equals("step")
                    ? "A duration such as 1m, or seconds."
                    : "A time: " + RangeParameters.TIME_FORMS + (name.endsWith("since") ? "; or all." : ".");
            description = forms + (ofRange ? " Also named " + RangeParameters.synonym(name) + ". " : " ") + description;
        }
        JsonObject schema = isText
                ? object("type", "string")
                : field.getJavaType() == FieldDescriptor.JavaType.DOUBLE
                        ? object("type", "number")
                        : schemas.field(field);
        JsonObject parameter =
                object("name", name, "in", "query", "description", description.strip(), "schema", schema);
        return isRequired(field, rpc) ? put(parameter, "required", true) : parameter;
    }

    private JsonObject success(Operation operation, Optional<MethodDescriptor> rpc) {
        return switch (operation.reply()) {
            case MESSAGE ->
                response(
                        "The reply.",
                        "application/json",
                        schemas.message(rpc.orElseThrow().getOutputType()));
            case EVENTS -> events(schemas.message(rpc.orElseThrow().getOutputType()));
            case FILE ->
                object(
                        "description",
                        "The file. The header Gossamer-Unreached-Nodes counts the nodes that did not answer.",
                        "content",
                        object("*/*", object()));
            case OBJECT -> response("The reply.", "application/json", object("type", "object"));
            case ARRAY ->
                response("The reply.", "application/json", object("type", "array", "items", object("type", "object")));
            case EMPTY -> object("description", "Done.");
        };
    }

    /** OpenAPI 3.1 cannot describe the items of a stream, so their schema is an extension. */
    private static JsonObject events(JsonObject item) {
        return object(
                "description",
                "Server-Sent Events. The data of each is JSON as in x-data-schema, or an Error for an event named error.",
                "content",
                object("text/event-stream", object("schema", object("type", "string"), "x-data-schema", item)));
    }

    private static JsonObject response(String description, String mediaType, JsonObject schema) {
        return object("description", description, "content", object(mediaType, object("schema", schema)));
    }
}
