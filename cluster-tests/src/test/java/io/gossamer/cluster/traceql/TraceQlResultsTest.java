package io.gossamer.cluster.traceql;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TraceQlResultsTest {
    @Test
    void randomQueriesEqualTheBruteForceResult(@TempDir Path directory) throws Exception {
        long start = 1_800_000_000_000_000_000L;
        try (ResultCheck check = new ResultCheck(ModelSpan.traces(1, 30, start), start)) {
            for (String node : ModelSpan.NODES) {
                check.write(node, directory.resolve(node));
            }
            check.run(0, 300);
        }
    }
}
