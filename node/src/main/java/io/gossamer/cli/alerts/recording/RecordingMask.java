package io.gossamer.cli.alerts.recording;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.gossamer.notify.PersonalData;
import io.gossamer.proto.RecordedFrame;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes from a recording what is likely to be personal or secret. Equal addresses, ids and attributes get equal stand-ins, so that the analysis finds the same
 * differences. Not thread-safe.
 */
final class RecordingMask {
    /** The attributes whose text the analysis reads. */
    private static final Pattern READ_KEY = Pattern.compile(
            "(service|deployment|server|net|network|peer|exception|error|feature_flag|upstream|haproxy|telemetry|grpc|process\\.runtime)\\..*"
                    + "|gossamer\\.(?!line$).*|err|error|client\\.address|log\\.file\\.path|host\\.(name|ip)|(container|k8s\\.\\w+)\\.name|url\\.(path|full|scheme)"
                    + "|http\\.(route|url|target|method|request\\.method|(response\\.)?status_code)|rpc\\.(system|service|method)"
                    + "|(db|messaging)\\.(system|name|namespace|operation|destination|statement|query\\.(text|summary))(\\.name)?");

    /** The fields of alerts, targets and changes that name an operator, or hold what one wrote. */
    private static final Set<String> PEOPLE = Set.of("by", "author", "acknowledged", "notes");

    private static final Pattern QUERY = Pattern.compile("(?<=\\?)[\\w%.\\[\\]-]++=[^\\s\"']*+");

    private static final Pattern TOKEN = Pattern.compile(
            "(?<![\\w-])(?<!\\b\\d{1,4}\\.)(?=[a-zA-Z_-]*+\\d)(\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\p{Alnum}{20,}+|\\d{12,}+)");
    /** Rails logs every request's. */
    private static final Pattern PARAMETERS = Pattern.compile("(?<=Parameters: ).*+");

    /** PHP can print them in each frame of a stack trace. */
    private static final Pattern ARGUMENTS = Pattern.compile(
            "(#\\d++ [^\\n#]{1,300}?[)\\]]: [^\\s(]++\\()(?!\\)).*?(?=\\)(?:\\\\n|$| #\\d)|$)", Pattern.MULTILINE);

    private final Map<String, Integer> numbers = new HashMap<>();
    private final Map<String, Integer> addresses = new HashMap<>();
    /** One example of each text that remains, by its form without digits. */
    private final Map<String, String> texts = new TreeMap<>();

    RecordedFrame frame(RecordedFrame frame) throws InvalidProtocolBufferException {
        RecordedFrame.Builder masked = ((RecordedFrame) message(frame)).toBuilder();
        if (frame.hasSpans()) {
            masked.setSpans(message(ExportTraceServiceRequest.parseFrom(frame.getSpans()))
                    .toByteString());
        } else if (frame.hasSentLogs()) {
            masked.setSentLogs(logs(frame.getSentLogs()));
        } else if (frame.getEvidence().hasLogs()) {
            masked.getEvidenceBuilder().setLogs(logs(frame.getEvidence().getLogs()));
        }
        return masked.build();
    }

    /** The fields of an access log's line say all that is needed. */
    private ByteString logs(ByteString request) throws InvalidProtocolBufferException {
        ExportLogsServiceRequest.Builder logs =
                ExportLogsServiceRequest.newBuilder().mergeFrom(request);
        logs.getResourceLogsBuilderList().stream()
                .flatMap(each -> each.getScopeLogsBuilderList().stream())
                .flatMap(each -> each.getLogRecordsBuilderList().stream())
                .filter(line -> Attributes.find(line.getAttributesList(), LogAttributes.STATUS) != null
                        && Attributes.find(line.getAttributesList(), LogAttributes.PATH) != null)
                .forEach(LogRecord.Builder::clearBody);
        return message(logs.build()).toByteString();
    }

    private Message message(Message message) {
        if (message instanceof KeyValue attribute
                && !attribute.getValue().hasBoolValue()
                && !READ_KEY.matcher(attribute.getKey()).matches()
                && !isMeasurement(attribute)) {
            return Attributes.of(attribute.getKey(), "masked-" + number(Attributes.text(attribute.getValue())));
        }
        Message.Builder copy = message.newBuilderForType();
        message.getAllFields().forEach((field, value) -> {
            if (!PEOPLE.contains(field.getName())) {
                copy.setField(field, value(value));
            }
        });
        return copy.build();
    }

    private static boolean isMeasurement(KeyValue attribute) {
        return (attribute.getValue().hasIntValue() || attribute.getValue().hasDoubleValue())
                && attribute.getKey().matches("(http|rpc|process|messaging)\\..*");
    }

    private Object value(Object value) {
        if (value instanceof List<?> values) {
            return values.stream().map(this::value).toList();
        }
        return value instanceof String text ? text(text) : value instanceof Message message ? message(message) : value;
    }

    String text(String plain) {
        String text = Stream.of(plain.split("\n", -1)).map(PersonalData::mask).collect(Collectors.joining("\n"));
        text = PARAMETERS.matcher(QUERY.matcher(text).replaceAll("…")).replaceAll("…");
        text = ARGUMENTS.matcher(text).replaceAll("$1…");
        text = TOKEN.matcher(text).replaceAll(found -> token(found.group()));
        text = PersonalData.PUBLIC_ADDRESS.matcher(text).replaceAll(found -> address(found.group()));
        texts.putIfAbsent(text.replaceAll("\\d+", "0"), text);
        return text;
    }

    /** It keeps the length and the hyphens, because ids are recognised by their form. */
    private String token(String plain) {
        String number = String.valueOf(number(plain));
        return plain.substring(0, plain.length() - number.length()).replaceAll("[^-]", "0") + number;
    }

    /** From the range that is reserved for future use. */
    private String address(String plain) {
        int number = addresses.computeIfAbsent(plain, first -> addresses.size() + 1);
        return "240." + (number >> 16) + "." + (number >> 8 & 255) + "." + (number & 255);
    }

    private int number(String plain) {
        return numbers.computeIfAbsent(plain, first -> numbers.size() + 1);
    }

    List<String> remainingTexts() {
        return texts.values().stream().map(Escape::line).toList();
    }
}
