package io.gossamer.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ToolTest {
    static Tool tool(String name) {
        return Tools.ALL.stream()
                .filter(tool -> tool.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void everyArgumentIsOneOfItsCommand() {
        for (Tool tool : Tools.ALL) {
            Map<String, Object> all = new HashMap<>();
            tool.arguments()
                    .forEach(argument -> all.put(
                            argument.name(),
                            switch (argument.type()) {
                                case TEXT -> "1m";
                                case TEXTS -> List.of("a=b");
                                case FLAG -> true;
                                case COUNT -> 5;
                            }));
            assertThat(ToolRunner.parse(tool.command().get(), tool.words(all)).matchedArgs())
                    .as(tool.name())
                    .hasSameSizeAs(tool.arguments());
        }
    }

    @Test
    void valuesStayValues() {
        for (String value :
                List.of("--help", "--at=elsewhere", "--", "-o", "@pom.xml", "import", "${env:HOME}", "\"a b\"")) {
            Tool tool = tool("traces");
            var parsed = ToolRunner.parse(tool.command().get(), tool.words(Map.of("query", value, "service", value)));
            assertThat(parsed.matchedArgs())
                    .as(value)
                    .hasSize(2)
                    .allSatisfy(
                            argument -> assertThat(argument.<String>getValue()).isEqualTo(value));
            assertThat(parsed.hasSubcommand()).isFalse();
        }
    }

    @Test
    void valuesOfANeighbouringTypeAreAccepted() {
        Tool tool = tool("traces");
        assertThat(tool.words(Map.of("limit", "2", "errors", "true", "attribute", "a=b", "service", 500)))
                .containsExactly("--service=500", "--errors", "--attribute=a=b", "--limit=2", Tool.END_OF_OPTIONS);
        assertThat(tool.words(Map.of("attribute", "[\"a=b\", \"c\"]", "errors", "false")))
                .containsExactly("--attribute=a=b", "--attribute=c", Tool.END_OF_OPTIONS);
    }

    @Test
    void emptyValuesAreNotGiven() {
        Map<String, Object> given = new HashMap<>(Map.of("query", "", "errors", false, "attribute", List.of()));
        given.put("limit", null);
        assertThat(tool("traces").words(given)).containsExactly(Tool.END_OF_OPTIONS);
    }

    @Test
    void wrongArgumentsAreRefusedByName() {
        Map.<Map<String, Object>, String>of(
                        Map.of("at", "elsewhere"), "unknown argument 'at'; logs takes text, query",
                        Map.of("limit", "ten"), "'limit' must be a whole number",
                        Map.of("limit", 0), "'limit' must be a whole number, 1 or more",
                        Map.of("attribute", List.of(1)), "'attribute' must be an array of strings",
                        Map.of("text", "x".repeat(10_000)), "'text' is longer than")
                .forEach((given, message) ->
                        assertThatThrownBy(() -> tool("logs").words(given)).hasMessageStartingWith(message));
        assertThatThrownBy(() -> tool("trace").words(Map.of())).hasMessage("'id' is required");
    }

    @Test
    void theManualListsEveryTool() throws Exception {
        String manual = Files.readString(Path.of("../docs/assistants.md"));
        Tools.ALL.forEach(tool -> assertThat(manual).contains("\n| `" + tool.name() + "` |"));
    }
}
