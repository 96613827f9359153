package io.gossamer.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The structure of the web UI's scripts. */
class WebUiModulesTest {
    private static final SourceTree TREE = SourceTree.ofCheckout();
    private static final Path SCRIPTS = TREE.resolve("node/src/main/page/js");
    private static final List<Path> MODULES = TREE.endingIn(".js").stream()
            .filter(file -> file.startsWith(SCRIPTS))
            .toList();

    /** Types in JSDoc are named with import(), but load nothing. */
    private static final Pattern JSDOC = Pattern.compile("(?s)/\\*\\*.*?\\*/");

    private static final Pattern IMPORT = Pattern.compile("\\b(?:from |import |import\\()\"(\\.[^\"]+\\.js)\"");

    @Test
    void importsFormNoCycleEvenWithTheLazyOnes() {
        assertThat(imports(SCRIPTS.resolve("views.js"))).contains(SCRIPTS.resolve("home.js"));
        Set<Path> checked = new HashSet<>();
        MODULES.forEach(module -> assertNoCycle(module, new ArrayList<>(), checked));
    }

    @Test
    void oneComponentDrawsAllTables() {
        assertThat(MODULES)
                .filteredOn(module -> code(module).contains("<table"))
                .as("use Table of parts.js")
                .containsExactly(SCRIPTS.resolve("parts.js"));
    }

    private static void assertNoCycle(Path module, List<Path> importers, Set<Path> checked) {
        assertThat(importers)
                .as("a chain of imports that returns to its own module")
                .doesNotContain(module);
        if (checked.add(module)) {
            importers.add(module);
            imports(module).forEach(imported -> assertNoCycle(imported, importers, checked));
            importers.remove(module);
        }
    }

    private static List<Path> imports(Path module) {
        return IMPORT.matcher(code(module))
                .results()
                .map(match -> module.resolveSibling(match.group(1)).normalize())
                .filter(MODULES::contains)
                .toList();
    }

    private static String code(Path module) {
        return JSDOC.matcher(String.join("\n", SourceTree.lines(module))).replaceAll("");
    }
}
