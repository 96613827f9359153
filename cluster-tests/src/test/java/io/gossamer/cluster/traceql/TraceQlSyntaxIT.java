package io.gossamer.cluster.traceql;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.traces.TracingTools;
import io.gossamer.cluster.Needs;
import io.gossamer.traceql.Query;
import io.gossamer.traceql.TraceQlException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the parser's verdict on search queries, whole and damaged, with that of {@code @grafana/lezer-traceql}. */
@Tag("extended")
class TraceQlSyntaxIT {
    private static final Path TOOLS = TracingTools.NODE_MODULES.getParent().resolveSibling("traceql");
    private static final Pattern BRACKET = Pattern.compile("\"(?:\\\\.|[^\"\\\\])*\"|([{}()])");
    private static final String SCRIPT = """
            const {parser} = require('@grafana/lezer-traceql');
            for (const query of require('fs').readFileSync(0, 'utf8').trimEnd().split('\\n')) {
              let valid = true;
              parser.parse(query).iterate({enter: node => { valid &&= !node.type.isError; }});
              console.log(valid);
            }
            """;

    @Test
    void bothParsersAgree(@TempDir Path directory) throws Exception {
        Needs.that(
                Files.isDirectory(TOOLS.resolve("node_modules/@grafana/lezer-traceql")), "lezer-traceql is installed");
        Random random = new Random(1);
        List<String> queries = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            String query = new RandomQueries(random, true).search().text();
            List<MatchResult> brackets = BRACKET.matcher(query)
                    .results()
                    .filter(match -> match.group(1) != null)
                    .toList();
            int at = ModelSpan.pick(random, brackets).start();
            queries.add(query);
            queries.add(query.substring(0, at)
                    + ModelSpan.pick(random, List.of("", " && && ", " | | ", "}}", "(("))
                    + query.substring(at + 1));
        }
        Path output = directory.resolve("verdicts");
        Process node = new ProcessBuilder("node", "-e", SCRIPT)
                .directory(TOOLS.toFile())
                .redirectInput(
                        Files.write(directory.resolve("queries"), queries).toFile())
                .redirectOutput(output.toFile())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(node.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            node.destroy();
        }
        List<String> verdicts = Files.readAllLines(output);
        assertThat(verdicts).hasSameSizeAs(queries).containsOnly("true", "false");
        List<String> disagreements = new ArrayList<>();
        for (int i = 0; i < queries.size(); i++) {
            if (isValid(queries.get(i)) != Boolean.parseBoolean(verdicts.get(i))) {
                disagreements.add("Grafana says " + verdicts.get(i) + ": " + queries.get(i));
            }
        }
        assertThat(disagreements.stream()
                        .sorted(Comparator.comparingInt(String::length))
                        .limit(12))
                .as("%d disagreements", disagreements.size())
                .isEmpty();
    }

    private static boolean isValid(String query) {
        try {
            return Query.parse(query).isSearch();
        } catch (TraceQlException malformed) {
            return false;
        }
    }
}
