package io.gossamer.storage.series;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChunkCodecTest {
    private static final double[] ODD = {
        Double.longBitsToDouble(Points.STALE_BITS),
        Double.NaN,
        -0.0,
        Double.POSITIVE_INFINITY,
        Double.MIN_VALUE,
        -Double.MAX_VALUE,
        0x1p53,
        0.1 + 0.2
    };

    static List<String> describe(Points points) {
        return IntStream.range(0, points.size)
                .mapToObj(i -> points.times[i] + "=" + Long.toHexString(Double.doubleToRawLongBits(points.values[i]))
                        + Arrays.toString(points.payload(i)))
                .toList();
    }

    private static Points randomPoints(Random random) {
        Points points = new Points();
        int kind = random.nextInt(6);
        int oddEvery = 1 << random.nextInt(10);
        long time = random.nextLong(1L << 42);
        long total = random.nextInt();
        for (int count = 1 + random.nextInt(200); count > 0; count--) {
            time += random.nextInt(4) == 0 ? 1 + random.nextLong(1L << random.nextInt(30)) : 15_000;
            total += random.nextInt(3) == 0 ? random.nextLong() >> random.nextInt(8, 64) : 0;
            double value = switch (kind) {
                case 0 -> (double) total;
                case 1 -> total / 100.0;
                case 2 -> 4096.0 * random.nextInt(100);
                case 3 -> random.nextGaussian();
                case 4 -> Double.longBitsToDouble(random.nextLong());
                default -> 1;
            };
            boolean payload = random.nextInt(8 * oddEvery) == 0;
            points.add(
                    time,
                    payload ? 0 : random.nextInt(oddEvery) == 0 ? ODD[random.nextInt(ODD.length)] : value,
                    payload ? new byte[random.nextInt(3)] : null);
        }
        return points;
    }

    @Test
    void chunksAndHeadsReturnEveryBit() {
        ChunkCodec codec = new ChunkCodec();
        for (int seed = 0; seed < 3_000; seed++) {
            Points points = randomPoints(new Random(seed));
            Head head = new Head();
            for (int i = 0; i < points.size; i++) {
                head.add(points.times[i], points.values[i], points.payload(i));
            }
            Points fromHead = new Points();
            Points fromChunk = new Points();

            head.view().readInto(fromHead);
            codec.decode(new Bytes(codec.encode(points, 0, points.size)), fromChunk, Long.MIN_VALUE, Long.MAX_VALUE);

            assertThat(describe(fromHead)).as("seed %d", seed).isEqualTo(describe(points));
            assertThat(describe(fromChunk)).as("seed %d", seed).isEqualTo(describe(points));
        }
    }

    @Test
    void commonSeriesTakeLittleSpace() {
        Random random = new Random(1);
        Points constant = new Points();
        Points seconds = new Points();
        long hundredths = 123_456_789;
        for (int i = 0; i < 120; i++) {
            hundredths += 1400 + random.nextInt(100);
            constant.add(1_800_000_000_000L + 15_000L * i, 1, null);
            seconds.add(1_800_000_000_000L + 15_000L * i, hundredths / 100.0, null);
        }

        assertThat(new ChunkCodec().encode(constant, 0, 120)).hasSizeLessThan(20);
        assertThat(new ChunkCodec().encode(seconds, 0, 120)).hasSizeLessThan(150);
    }
}
