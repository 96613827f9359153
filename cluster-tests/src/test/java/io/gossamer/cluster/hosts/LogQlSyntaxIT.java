package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.traces.TracingTools;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.Needs;
import io.gossamer.logs.logql.LogMetricQuery;
import io.gossamer.logs.logql.LogPipeline;
import io.gossamer.logs.logql.SearchTranslator;
import io.gossamer.promql.syntax.QueryException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the parser's verdict with that of {@code @grafana/lezer-logql} on the manual's examples and on one query per construct, whole
 * and with a bracket missing. {@code -Dlogql.examples=FILE} reads other queries, one per line. Grafana's grammar
 * lacks the space that stands for "and" between label filters, so no query here has one.
 */
@Tag("extended")
class LogQlSyntaxIT {
    private static final Path TOOLS = TracingTools.NODE_MODULES.getParent().resolveSibling("logql");
    private static final Pattern BRACKET = Pattern.compile("\"(?:\\\\.|[^\"\\\\])*\"|`[^`]*`|([{}()\\[\\]])");
    private static final String SCRIPT = """
    const {parser} = require(process.argv[1] + '/node_modules/@grafana/lezer-logql');
    for (const query of require('fs').readFileSync(process.argv[2], 'utf8').trimEnd().split('\\n')) {
      let valid = true;
      parser.parse(query).iterate({enter: node => { valid &&= !node.type.isError; }});
      console.log(valid);
    }
    """;

    @Test
    void bothParsersAgree(@TempDir Path directory) throws Exception {
        Needs.that(Files.isDirectory(TOOLS.resolve("node_modules/@grafana/lezer-logql")), "lezer-logql is installed");
        List<String> whole = new ArrayList<>(Files.readAllLines(Path.of(
                System.getProperty("logql.examples", "../node/src/test/resources/testdata/logql-queries.txt"))));
        Pattern.compile("(?s)```logql\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs/logql.md")))
                .results()
                .forEach(block -> whole.addAll(block.group(1).lines().toList()));
        List<String> queries = new ArrayList<>(whole);
        for (String query : whole) {
            BRACKET.matcher(query)
                    .results()
                    .filter(match -> match.group(1) != null)
                    .forEach(match ->
                            queries.add(query.substring(0, match.start()) + " " + query.substring(match.end())));
        }
        List<String> verdicts = Cli.program(
                        "node",
                        "-e",
                        SCRIPT,
                        TOOLS.toString(),
                        Files.write(directory.resolve("queries"), queries).toString())
                .lines()
                .toList();
        assertThat(verdicts).hasSameSizeAs(queries).containsOnly("true", "false");
        assertThat(IntStream.range(0, queries.size())
                        .filter(i -> isValid(queries.get(i)) != Boolean.parseBoolean(verdicts.get(i)))
                        .mapToObj(i -> "Grafana says " + verdicts.get(i) + ": " + queries.get(i)))
                .isEmpty();
        assertThat(whole).allMatch(LogQlSyntaxIT::isValid);
    }

    private static boolean isValid(String query) {
        try {
            var unused = SearchTranslator.isLogQuery(query) ? LogPipeline.parse(query) : new LogMetricQuery(query);
            return true;
        } catch (QueryException malformed) {
            return false;
        }
    }
}
