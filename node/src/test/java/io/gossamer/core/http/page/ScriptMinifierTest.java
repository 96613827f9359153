package io.gossamer.core.http.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class ScriptMinifierTest {
    @Test
    void localNamesAreShortButHideNothingAndKeepTheirProperties() throws IOException {
        assertThat(ScriptMinifier.minify(Map.of(
                                "a.js", "export const sum = ({ first }) => (second) => ({ first, all: e + second });"))
                        .get("a.js"))
                .contains("export const sum=({first:t})=>n=>({first:t,all:e+n})");
    }

    @Test
    void aModuleIsMergedIntoItsOnlyUserWithoutMixingUpNames() throws IOException {
        Map<String, String> files = ScriptMinifier.minify(Map.of(
                "view.js",
                "import { part as piece } from './part.js'; import { size as width } from './lib/sizes.js';"
                        + " export const size = piece + width + name;",
                "part.js",
                "const size = 1, name = 2; export const part = { size, name };",
                "lib/sizes.js",
                "export const size = 3;"));

        assertThat(files).containsOnlyKeys("view.js", "lib/sizes.js");
        assertThat(files.get("view.js"))
                .containsSubsequence(
                        "import{size as size$$}from\"./lib/sizes.js\"",
                        "const size$=1,name$=2",
                        "part={size:size$,name:name$}",
                        "export const size=part+size$$+name");
    }

    @Test
    void aModuleThatIsSharedOrLoadedOnDemandStaysAFile() throws IOException {
        assertThat(ScriptMinifier.minify(Map.of(
                        "main.js", "import { one } from './shared.js'; import('./view.js').then(one);",
                        "view.js", "import { one } from './shared.js'; export const two = one;",
                        "shared.js", "export const one = 1;")))
                .containsOnlyKeys("main.js", "view.js", "shared.js");
    }

    @Test
    void aNameThatWouldHideAGlobalFailsTheBuild() {
        assertThatThrownBy(() -> ScriptMinifier.minify(Map.of(
                        "view.js", "import { part } from './part.js'; export const history = part;",
                        "part.js", "export const part = history.length;")))
                .hasMessageContaining("rename history");
    }
}
