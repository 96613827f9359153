package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.platform.ObservedHost;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallReport;
import io.gossamer.topology.CallTotals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Runs real clients on an observed host, and compares what they say of each call with the observer's counts. */
@NullMarked
final class ObservedClients implements AutoCloseable {
    static final String POSTGRESQL = """
            bin=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1)
            $nobody $bin/initdb -N -D pg -U app -A trust
            $nobody $bin/postgres -D pg -h '*' -k '' -c fsync=off -c shared_buffers=8MB -c shared_memory_type=mmap \\
                -c dynamic_shared_memory_type=mmap >/dev/null 2>&1 &
            until pg_isready -h 127.0.0.1; do sleep 0.1; done
            """;

    static final String REDIS = """
            redis-server --save '' --protected-mode no --enable-debug-command yes >/dev/null 2>&1 &
            until redis-cli ping; do sleep 0.1; done
            """;

    /** {@code try} prints the outcome of a client that makes one call. */
    private static final String PRELUDE = """
            export PGUSER=app PGDATABASE=postgres
            nobody='%s'
            try() { if "$@" >>clients.log 2>&1; then echo ok; else echo failed; fi; }
            listening() { until ss -Hltn "sport = $1" | grep -q .; do sleep 0.1; done; }
            """.formatted(ObservedHost.AS_NOBODY);

    /** What the clients have printed, and the reports of their time. */
    record Run(String output, List<CallReport> reports) {
        CallCounts counts(Predicate<CallReport.Row> wanted) {
            CallTotals totals = new CallTotals();
            rows().filter(wanted).forEach(row -> totals.addEvents(row.getCounts(), 1));
            return totals.build();
        }

        CallCounts counts(int port) {
            return counts(row -> row.getPort() == port);
        }

        Stream<CallReport.Row> rows() {
            return reports.stream().flatMap(report -> report.getRowsList().stream());
        }

        boolean hasWaited(int port) {
            return rows().anyMatch(row ->
                    row.getPort() == port && row.getCounts().getWaits().getSumMicros() > 500_000);
        }

        /** @param reasons the kinds and codes of the failures */
        void assertAgreement(int port, String... reasons) {
            CallCounts counts = counts(port);
            Map<String, Integer> failures = counts.getFailuresList().stream()
                    .collect(Collectors.toMap(
                            each -> (each.getKind() + " " + each.getCode()).strip(),
                            CallFailures::getCount,
                            Integer::sum));
            assertThat(List.<Long>of(
                            (long) counts.getSucceeded(), CallTotals.failed(counts), (long) counts.getUnknown()))
                    .as("successes, failures and unknown calls in %s", counts)
                    .containsExactly(lines("ok"), lines("failed"), 0L);
            assertThat(failures.keySet()).containsExactlyInAnyOrder(reasons);
            assertThat(lines("ok") + lines("failed")).as(output).isPositive();
        }

        private long lines(String text) {
            return output.lines().filter(text::equals).count();
        }
    }

    final ObservedHost host;

    ObservedClients(String... programs) throws IOException {
        for (String program : programs) {
            Needs.that(
                    Stream.of("/usr/bin", "/usr/sbin", "/usr/lib/python3/dist-packages")
                            .anyMatch(directory -> Files.exists(Path.of(directory, program))),
                    program + " is installed");
        }
        host = new ObservedHost(ClusterTest.launcher().resolveSibling(".."));
    }

    String sh(String script) throws IOException {
        return host.sh(PRELUDE + script);
    }

    /** Waits for two more reports, which have the end of its calls. */
    Run run(String script) throws IOException {
        int first = host.awaitReports(0).size();
        String output = sh(script);
        List<CallReport> reports = host.awaitReports(2);
        assertThat(host.read("observer.log")).isEmpty();
        return new Run(output, reports.subList(first, reports.size()));
    }

    @Override
    public void close() throws IOException {
        host.close();
    }
}
