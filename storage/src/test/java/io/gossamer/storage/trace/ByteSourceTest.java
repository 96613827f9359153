package io.gossamer.storage.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ByteSourceTest {
    @Test
    void readsSignedNumbersOfEveryLengthAsProtobufWritesThem() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 64 * 64; i++) {
            long value = random.nextLong() >> (i % 64);
            byte[] bytes = new byte[24];
            Arrays.fill(bytes, (byte) random.nextInt());
            CodedOutputStream.newInstance(bytes).writeSInt64NoTag(value);
            int length = CodedOutputStream.computeSInt64SizeNoTag(value);
            for (int limit : new int[] {length, bytes.length}) {
                ByteSource in = new ByteSource(bytes, 0, limit);
                assertThat(in.signed()).isEqualTo(value);
                assertThat(in.position()).isEqualTo(length);
            }
        }
    }

    @Test
    void doesNotReadPastItsLimit() {
        byte[] bytes = {-1, -1, 1, 0, 0, 0, 0, 0, 0, 0};
        assertThatThrownBy(() -> new ByteSource(bytes, 0, 2).signed()).isInstanceOf(IOException.class);
    }
}
