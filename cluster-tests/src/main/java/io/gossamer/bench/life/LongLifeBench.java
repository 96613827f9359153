package io.gossamer.bench.life;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.cluster.platform.SystemdHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** {@code long-life [--minutes M]}: whether each {@link Usage} of a {@link LoadedMesh} levels off within M minutes (120). Needs root. */
public final class LongLifeBench {
    /** No divisor of the load's periods, so that the samples meet all of their phases. */
    private static final int SAMPLE_SECONDS = 13;

    private record Series(String host, Usage usage) {}

    private final Map<Series, List<Double>> samples = new LinkedHashMap<>();

    private LongLifeBench() {}

    public static boolean run(Call call) throws IOException, InterruptedException {
        Duration length = Duration.ofMinutes(call.number("minutes", 120));
        if (length.toMinutes() < 1) {
            throw new IllegalArgumentException("--minutes must be at least 1");
        }
        try (LoadedMesh mesh = new LoadedMesh()) {
            closeOnInterrupt(mesh);
            mesh.start(Path.of("").toAbsolutePath(), length);
            LongLifeBench bench = new LongLifeBench();
            bench.watch(mesh, length);
            return bench.judge(length);
        }
    }

    private void watch(LoadedMesh mesh, Duration length) throws IOException, InterruptedException {
        System.out.println("second host " + Usage.ALL.stream().map(Usage::name).collect(Collectors.joining(" ")));
        long start = System.nanoTime();
        for (int second = SAMPLE_SECONDS; second <= length.toSeconds(); second += SAMPLE_SECONDS) {
            TimeUnit.NANOSECONDS.sleep(start + TimeUnit.SECONDS.toNanos(second) - System.nanoTime());
            for (SystemdHost host : mesh.hosts()) {
                sample(second, host);
            }
            mesh.query(mesh.hosts().get(second / SAMPLE_SECONDS % mesh.hosts().size()));
        }
    }

    private void sample(int second, SystemdHost host) throws IOException {
        String name = host.directory().toFile().getName();
        List<String> values = host.sh(Usage.SCRIPT).lines().toList();
        System.out.println(second + " " + name + " " + String.join(" ", values));
        for (int i = 0; i < Usage.ALL.size(); i++) {
            samples.computeIfAbsent(new Series(name, Usage.ALL.get(i)), unused -> new ArrayList<>())
                    .add(Double.valueOf(values.get(i)));
        }
    }

    private boolean judge(Duration length) {
        Figures figures = new Figures("long-life");
        samples.forEach((series, values) -> {
            Plateau plateau = Plateau.of(values);
            String name = series.host() + "_" + series.usage().name();
            figures.put(name, plateau.last());
            if (length.toMinutes() >= series.usage().minutesMin()) {
                figures.atMost(
                        name + "_growth", plateau.growth(), series.usage().growthMax(plateau));
            } else {
                figures.put(name + "_growth_not_judged", plateau.growth());
            }
        });
        return figures.end();
    }

    /** The hosts would outlive this process. */
    private static void closeOnInterrupt(LoadedMesh mesh) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                mesh.close();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }));
    }
}
