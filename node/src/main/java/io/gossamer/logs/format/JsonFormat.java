package io.gossamer.logs.format;

import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One JSON object per line, including the access logs of Traefik, Caddy and nginx. */
final class JsonFormat implements LogFormat {
    private static final JsonFields FIELDS = new JsonFields(NamedFields.FIELDS_MAX);

    @Override
    public String name() {
        return "json";
    }

    @Override
    public @Nullable ParsedLine parse(String text) {
        Map<String, String> fields = text.startsWith("{") ? FIELDS.flatten(text) : null;
        if (fields == null) {
            return null;
        }
        ParsedLine line = new ParsedLine(this, text);
        // The body never repeats the other fields, because redaction by key does not look into it.
        line.body = NamedFields.take(fields, value -> true, "message", "msg", "@m", "@mt", "Message", "log", "event");
        AccessFields request = request(fields, line.body.isEmpty());
        boolean isRequest = !request.target.isEmpty() && Cursor.whole(request.status) >= 0;
        NamedFields.addTo(line, fields);
        return isRequest ? request.addTo(line) : line;
    }

    private static AccessFields request(Map<String, String> fields, boolean withoutMessage) {
        AccessFields request = new AccessFields();
        UnaryOperator<String> field = name -> fields.getOrDefault(name, "");
        if (fields.containsKey("DownstreamStatus")) {
            request.status = field.apply("DownstreamStatus");
            request.method = field.apply("RequestMethod");
            request.target = field.apply("RequestPath");
            request.client = field.apply("ClientHost");
            request.server = field.apply("RequestHost");
            request.bytes = field.apply("DownstreamContentSize");
            request.seconds = AccessFields.duration(field.apply("Duration") + "ns");
            request.upstreamName = field.apply("RouterName");
            request.setUpstreamUrl(fields.getOrDefault(
                    "ServiceURL", field.apply("ServiceURL.Scheme") + "://" + field.apply("ServiceAddr")));
        } else if (field.apply("logger").startsWith("http.log.access")) {
            request.status = field.apply("status");
            request.method = field.apply("request.method");
            request.target = field.apply("request.uri");
            request.client = field.apply("request.remote_ip");
            request.server = field.apply("request.host");
            request.bytes = field.apply("size");
            request.seconds = AccessFields.duration(field.apply("duration"));
        } else if ((fields.containsKey("remote_addr")
                        || (withoutMessage
                                && !NamedFields.first(fields, "method", "request_method")
                                        .isEmpty()))
                && !fields.containsKey("level")) {
            fields.forEach(request::setVariable);
        }
        return request;
    }
}
