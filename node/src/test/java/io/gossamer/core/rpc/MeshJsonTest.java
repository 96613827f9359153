package io.gossamer.core.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.TraceSpan;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the JSON of replies, byte for byte, with that of protobuf's own printer. */
final class MeshJsonTest {
    private static final JsonFormat.Printer REFERENCE =
            JsonFormat.printer().alwaysPrintFieldsWithNoPresence().omittingInsignificantWhitespace();
    private static final Pattern MESSAGE = Pattern.compile("(?m)^message (\\w+)");

    private final Random random = new Random(1);

    @Test
    @Tag("slow")
    void everyMessageOfTheApiIsPrintedAsProtobufPrintsIt() throws Exception {
        List<Message> types = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("../protocol/src/main/proto/gossamer/v1"))) {
            for (Path file : files.sorted().toList()) {
                String source = Files.readString(file);
                if (source.contains("java_package = \"io.gossamer.proto\"")) {
                    for (MatchResult name : MESSAGE.matcher(source).results().toList()) {
                        types.add((Message) Class.forName("io.gossamer.proto." + name.group(1))
                                .getMethod("getDefaultInstance")
                                .invoke(null));
                    }
                }
            }
        }
        assertThat(types).hasSizeGreaterThan(300);
        for (Message type : types) {
            assertSameWhenFilled(type, 12);
        }
    }

    @Test
    void numbersTimesAndWellKnownTypesHaveTheSameForm() throws IOException {
        for (Message type : List.of(
                TraceSpan.getDefaultInstance(),
                Span.getDefaultInstance(),
                NumberDataPoint.getDefaultInstance(),
                ExponentialHistogramDataPoint.getDefaultInstance(),
                Timestamp.getDefaultInstance(),
                Empty.getDefaultInstance())) {
            assertSameWhenFilled(type, 100);
        }
        assertSame(Timestamps.MIN_VALUE);
        assertSame(Timestamps.MAX_VALUE);
        assertSame(Duration.newBuilder().setSeconds(3).setNanos(5_000).build());
    }

    @Test
    void everyCharacterIsEscapedAlike() throws IOException {
        for (int first = 0; first <= Character.MAX_VALUE; first += 64) {
            StringBuilder text = new StringBuilder();
            for (int c = first; c < first + 64; c++) {
                text.append((char) c);
            }
            assertSame(TraceSpan.newBuilder()
                    .putAttributes(text.toString(), text.toString())
                    .build());
        }
        assertSame(TraceSpan.newBuilder()
                .setOperation("日".repeat(9_000) + "a<".repeat(9_000))
                .build());
    }

    private void assertSameWhenFilled(Message type, int times) throws IOException {
        assertSame(type);
        for (int i = 0; i < times; i++) {
            // Parsing merges the map entries that have one key.
            assertSame(type.getParserForType()
                    .parseFrom(filled(type.newBuilderForType(), 0).toByteString()));
        }
    }

    private static void assertSame(Message message) throws IOException {
        assertThat(MeshJson.print(message))
                .as(message.getDescriptorForType().getFullName())
                .isEqualTo(new String(REFERENCE.print(message).getBytes(UTF_8), UTF_8));
    }

    private Message filled(Message.Builder builder, int depth) {
        if (builder instanceof Timestamp.Builder) {
            long unit = oneOf(List.of(1L, 1_000L, 1_000_000L, 1_000_000_000L));
            return Timestamps.fromNanos(random.nextLong() / unit * unit);
        }
        for (FieldDescriptor field : builder.getDescriptorForType().getFields()) {
            boolean tooDeep = depth > 2 && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            for (int count = tooDeep ? 0 : random.nextInt(3); count > 0; count--) {
                if (field.isRepeated()) {
                    builder.addRepeatedField(field, value(builder, field, depth));
                } else if (count == 1) {
                    builder.setField(field, value(builder, field, depth));
                }
            }
        }
        if (random.nextInt(4) == 0) {
            builder.setUnknownFields(UnknownFieldSet.newBuilder()
                    .addField(
                            9_999,
                            UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                    .build());
        }
        return builder.build();
    }

    private Object value(Message.Builder parent, FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case MESSAGE -> filled(parent.newBuilderForField(field), depth + 1);
            case STRING -> text() + text();
            case BYTE_STRING -> ByteString.copyFromUtf8(text());
            case BOOLEAN -> random.nextBoolean();
            case INT -> random.nextInt() >> random.nextInt(32);
            case LONG -> random.nextLong() >> random.nextInt(64);
            case FLOAT -> (float) number();
            case DOUBLE -> number();
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(12) - 1);
        };
    }

    private String text() {
        return oneOf(List.of("", "a", "é", "\"", "\\", "\n", "a=<b>", "日", "😀", "\0"));
    }

    private double number() {
        return oneOf(List.of(0.0, -0.0, 3.0, 1e300, 1e-9, Double.NaN, Double.NEGATIVE_INFINITY, random.nextGaussian()));
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
