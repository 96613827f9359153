package io.gossamer.control.security;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.MeshJson;
import io.gossamer.proto.DeleteLogsRequest;
import io.gossamer.proto.Redaction;
import io.gossamer.text.Escape;
import java.net.URL;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes any request for the audit log in one bounded line, leaving out whatever may be a credential. */
final class RequestSummary {
    private static final int LENGTH_MAX = 1000;
    private static final String MASK = "***";
    private static final Pattern SENSITIVE_FIELD = Pattern.compile(
            "(?i)secret|password|token|credential|auth|header|metadata|body|send|payload|_key|pem|yaml|content|document|rows");
    private static final Pattern URL_FIELD = Pattern.compile("url|proxy");
    private static final Pattern URL = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]{0,20}://\\S+");
    private static final Pattern ORIGIN = Pattern.compile(
            "([A-Za-z0-9+.-]+://)?(?:[^/?#]*@)?((?:[\\p{L}\\p{N}._-]+|\\[[0-9A-Fa-f:.]+])(?::\\d+)?)([/?#][^@]*)?");
    private static final Pattern TOKEN = Pattern.compile("gs[mn]_[A-Za-z0-9_-]{16,}");

    private RequestSummary() {}

    static String of(Message request) {
        StringBuilder text = new StringBuilder();
        append(text, "", request);
        if (request instanceof DeleteLogsRequest deletion && !deletion.getConfirmed()) {
            text.append(" confirmed=false");
        }
        return Escape.truncate(text.toString().strip(), LENGTH_MAX);
    }

    /** Empty unless the body is a JSON object. */
    static String ofJson(String body) {
        try {
            Struct.Builder object = Struct.newBuilder();
            MeshJson.merge(body, object);
            return of(object.build());
        } catch (CallFailure malformed) {
            return "";
        }
    }

    private static String join(String path, Object name) {
        return path.isEmpty() ? name.toString() : path + "." + name;
    }

    private static void append(StringBuilder text, String prefix, Message message) {
        boolean json = message instanceof Struct || message instanceof Value || message instanceof ListValue;
        message.getAllFields().forEach((field, values) -> {
            for (Object value : field.isRepeated()
                            && !SENSITIVE_FIELD.matcher(field.getName()).find()
                    ? (List<?>) values
                    : List.of(values)) {
                if (text.length() <= LENGTH_MAX) {
                    appendValue(text, json ? prefix : join(prefix, field.getName()), field, value);
                }
            }
        });
    }

    private static void appendValue(StringBuilder text, String name, FieldDescriptor field, Object value) {
        if (SENSITIVE_FIELD.matcher(name).find()
                || value instanceof ByteString
                || field.getOptions().getExtension(Redaction.redacted)) {
            text.append(' ').append(name).append('=').append(MASK);
        } else if (value instanceof Message entry && field.isMapField()) {
            List<FieldDescriptor> pair = field.getMessageType().getFields();
            appendValue(text, join(name, entry.getField(pair.get(0))), pair.get(1), entry.getField(pair.get(1)));
        } else if (value instanceof Message nested) {
            append(text, name, nested);
        } else {
            String plain = URL_FIELD.matcher(name).find()
                    ? origin(value.toString())
                    : URL.matcher(value.toString()).replaceAll(url -> Matcher.quoteReplacement(origin(url.group())));
            String masked = TOKEN.matcher(plain).replaceAll(MASK);
            text.append(' ')
                    .append(name)
                    .append('=')
                    .append(masked.matches("[^\\s\"]+") ? masked : HttpReply.quoted(masked));
        }
    }

    /** Scheme, host and port only: webhook URLs carry their token in the path. */
    private static String origin(String url) {
        Matcher parts = ORIGIN.matcher(url);
        return url.length() <= LENGTH_MAX && parts.matches()
                ? Objects.toString(parts.group(1), "") + parts.group(2) + (parts.group(3) == null ? "" : "/" + MASK)
                : MASK;
    }
}
