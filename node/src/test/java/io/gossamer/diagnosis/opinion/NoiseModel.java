package io.gossamer.diagnosis.opinion;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** Writes a tiny language model with random weights, in the GGUF format. It knows nothing, but a real server can run it. */
final class NoiseModel {
    private static final int WIDTH = 32;
    private static final int ALIGNMENT = 32;

    // The types of values.
    private static final int UINT32 = 4;
    private static final int INT32 = 5;
    private static final int FLOAT32 = 6;
    private static final int BOOL = 7;
    private static final int STRING = 8;
    private static final int ARRAY = 9;

    private final ByteBuffer out = ByteBuffer.allocate(1 << 20).order(ByteOrder.LITTLE_ENDIAN);

    private NoiseModel() {}

    static Path write(Path file) throws IOException {
        List<String> tokens = new ArrayList<>(List.of("<unk>", "<s>", "</s>"));
        IntStream.range(0, 256).forEach(each -> tokens.add("<0x%02X>".formatted(each)));
        Map<String, int[]> tensors = new LinkedHashMap<>();
        List.of("token_embd", "output").forEach(name -> tensors.put(name, new int[] {WIDTH, tokens.size()}));
        List.of("output_norm", "blk.0.attn_norm", "blk.0.ffn_norm")
                .forEach(name -> tensors.put(name, new int[] {WIDTH}));
        List.of("attn_q", "attn_k", "attn_v", "attn_output", "ffn_gate", "ffn_up", "ffn_down")
                .forEach(name -> tensors.put("blk.0." + name, new int[] {WIDTH, WIDTH}));
        NoiseModel model = new NoiseModel();
        model.writeHeader(tokens, tensors.size());
        model.writeTensors(tensors);
        return Files.write(file, Arrays.copyOf(model.out.array(), model.out.position()));
    }

    private void writeHeader(List<String> tokens, int tensors) {
        Map<String, Integer> sizes = Map.of(
                "context_length", 8_192,
                "embedding_length", WIDTH,
                "feed_forward_length", WIDTH,
                "block_count", 1,
                "attention.head_count", 1);
        out.put("GGUF".getBytes(UTF_8)).putInt(3).putLong(tensors).putLong(sizes.size() + 6L);
        sizes.forEach((name, size) -> text("llama." + name).putInt(UINT32).putInt(size));
        text("llama.attention.layer_norm_rms_epsilon").putInt(FLOAT32).putFloat(1e-5f);
        for (String name : List.of("general.architecture", "tokenizer.ggml.model")) {
            text(name).putInt(STRING);
            text("llama");
        }
        text("tokenizer.ggml.add_space_prefix").putInt(BOOL).put((byte) 0);
        text("tokenizer.ggml.tokens").putInt(ARRAY).putInt(STRING).putLong(tokens.size());
        tokens.forEach(this::text);
        text("tokenizer.ggml.token_type").putInt(ARRAY).putInt(INT32).putLong(tokens.size());
        // Unknown, control and byte tokens
        IntStream.range(0, tokens.size()).forEach(index -> out.putInt(index == 0 ? 2 : index < 3 ? 3 : 6));
    }

    private void writeTensors(Map<String, int[]> tensors) {
        long floats = 0;
        for (Map.Entry<String, int[]> tensor : tensors.entrySet()) {
            text(tensor.getKey() + ".weight").putInt(tensor.getValue().length);
            IntStream.of(tensor.getValue()).forEach(out::putLong);
            out.putInt(0).putLong(Float.BYTES * floats);
            floats += IntStream.of(tensor.getValue()).reduce(1, Math::multiplyExact);
        }
        out.position(Math.ceilDiv(out.position(), ALIGNMENT) * ALIGNMENT);
        Random random = new Random(1);
        tensors.forEach((name, shape) -> IntStream.range(0, IntStream.of(shape).reduce(1, Math::multiplyExact))
                .forEach(index -> out.putFloat(shape.length == 1 ? 1 : weight(name, index, random))));
    }

    /** The first dimension is the same for every token, and makes the model write only ASCII. Stray bytes would be no valid text. */
    private static float weight(String tensor, int index, Random random) {
        if (index % WIDTH > 0 || tensor.startsWith("blk")) {
            return (float) random.nextGaussian(0, 0.1);
        }
        return tensor.equals("token_embd") || index / WIDTH < 3 + 128 ? 10 : -10;
    }

    private ByteBuffer text(String text) {
        return out.putLong(text.length()).put(text.getBytes(UTF_8));
    }
}
