package io.gossamer.bench.protocol;

import io.gossamer.bench.report.Call;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.LongStream;

/** {@code V1 [--seeds K] [--seed0 S] [--rounds WINDOWS]}: the error of estimated RTTs on each {@link NetworkModel}. */
public final class CoordinateBench {
    private CoordinateBench() {}

    /** Returns whether every network's median is within its limit. */
    public static boolean run(Call call) {
        int seeds = call.number("seeds", 20);
        int seed0 = call.number("seed0", 1);
        int windows = call.number("rounds", 180);
        boolean met = true;
        StringBuilder json = new StringBuilder(
                "{\"id\":\"V1\",\"n\":%d,\"seeds\":%d,\"seed0\":%d".formatted(NetworkModel.HOSTS, seeds, seed0));
        System.out.printf("%-16s %8s %8s %8s %8s%n", "network", "median", "p90", "mean", "limit");
        for (NetworkModel model : NetworkModel.values()) {
            double[] errors = LongStream.range(seed0, (long) seed0 + seeds)
                    .mapToObj(
                            seed -> CoordinateMesh.of(model, seed).run(windows).errors())
                    .flatMapToDouble(Arrays::stream)
                    .sorted()
                    .toArray();
            double mean = Arrays.stream(errors).average().orElseThrow();
            String name = model.name().toLowerCase(Locale.ROOT);
            System.out.printf(
                    Locale.ROOT,
                    "%-16s %7.1f%% %7.1f%% %7.1f%% %7.1f%%%n",
                    name,
                    100 * errors[errors.length / 2],
                    100 * errors[errors.length * 9 / 10],
                    100 * mean,
                    100 * model.medianErrorMax());
            json.append(String.format(Locale.ROOT, ",\"%s\":{\"errorMean\":%.4f}", name, mean));
            met &= errors[errors.length / 2] <= model.medianErrorMax();
        }
        System.out.println(json.append(",\"met\":").append(met).append('}'));
        return met;
    }
}
