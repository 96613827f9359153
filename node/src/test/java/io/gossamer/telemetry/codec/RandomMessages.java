package io.gossamer.telemetry.codec;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.TraceId;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills protobuf messages with seeded random values, so that tests cover every OTLP field, including ones added later. */
final class RandomMessages {
    private static final List<String> PIECES = List.of("a", "Z", "é", "\"", "\\", "\n", " ", "日", "😀", "\0", "0");

    private final Random random;

    RandomMessages(Random random) {
        this.random = random;
    }

    String text() {
        return Stream.generate(() -> PIECES.get(random.nextInt(PIECES.size())))
                .limit(random.nextInt(6))
                .collect(Collectors.joining());
    }

    <B extends Message.Builder> B fill(B builder, int depth) {
        for (FieldDescriptor field : builder.getDescriptorForType().getFields()) {
            boolean tooDeep = depth > 6 && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            for (int count = tooDeep ? 0 : random.nextInt(field.getContainingOneof() == null ? 3 : 2);
                    count > 0;
                    count--) {
                if (field.isRepeated()) {
                    builder.addRepeatedField(field, value(builder, field, depth));
                } else if (count == 1
                        && (field.getContainingOneof() == null || !builder.hasOneof(field.getContainingOneof()))) {
                    builder.setField(field, value(builder, field, depth));
                }
            }
        }
        return builder;
    }

    /** Flips a few bits and sometimes cuts the end off. */
    byte[] mutate(byte[] original) {
        byte[] bytes =
                Arrays.copyOf(original, random.nextInt(8) == 0 ? random.nextInt(original.length + 1) : original.length);
        for (int flips = 1 + random.nextInt(2); flips > 0 && bytes.length > 0; flips--) {
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        }
        return bytes;
    }

    private Object value(Message.Builder parent, FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case MESSAGE -> fill(parent.newBuilderForField(field), depth + 1).build();
            case STRING -> text();
            case BOOLEAN -> random.nextBoolean();
            case INT -> random.nextInt();
            case LONG -> random.nextLong() >> random.nextInt(64);
            case FLOAT -> random.nextFloat();
            case DOUBLE ->
                List.of(Double.NaN, Double.NEGATIVE_INFINITY, random.nextGaussian(), 1e300)
                        .get(random.nextInt(4));
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(8));
            case BYTE_STRING ->
                field.getName().equals("trace_id")
                        ? new TraceId(random.nextLong(), 1).bytes()
                        : Ids.toBytes(random.nextLong());
        };
    }
}
