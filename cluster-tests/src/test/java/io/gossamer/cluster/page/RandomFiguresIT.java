package io.gossamer.cluster.page;

import io.gossamer.bench.history.LocalHttp;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the views with the truth for many more ranges than {@link ReadingIT}. {@code -Dseed.first} and {@code -Dseeds} choose others. */
@NeedsBrowser
@NullMarked
@Tag("soak")
class RandomFiguresIT extends ClusterTest {
    @Test
    void everyViewShowsTheTruth() throws Exception {
        DaemonProcess node = mesh.add("n1", List.of(), Map.of()).start();
        mesh.awaitComplete(180);
        long first = Long.getLong("seed.first", 100);
        KnownTelemetry known = new KnownTelemetry(first);
        known.send(new LocalHttp(node.port(4)));
        try (Browser browser = new Browser(node.port(4))) {
            browser.onEachLoad(FigureCheck.RECORD_CHARTS);
            browser.open("#/");
            for (long seed = first; seed < first + Long.getLong("seeds", 40); seed++) {
                FigureCheck.random(browser, known, seed).run();
            }
        }
    }
}
