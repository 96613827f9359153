package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each member that the table in {@code docs/api.md} names has the signature that it had in the previous release. */
@Tag("extended")
class JavaApiCompatibilityIT {
    private static final Pattern MEMBER = Pattern.compile("`(\\w+)\\(([^)]*)\\)`");

    @Test
    void pluginsOfTheReleaseStillCompileAndLink() throws Exception {
        List<String> rows = documentedTypes();
        assertThat(rows).hasSizeGreaterThan(10);
        try (URLClassLoader released = Jars.released(PreviousRelease.V0_7).newLoader();
                URLClassLoader current = Jars.current().newLoader()) {
            for (String row : rows) {
                String name = "io.gossamer." + row.split("`", -1)[1].replaceAll("(?<=[A-Z]\\w{0,40})\\.", "\\$");
                Class<?> before = released.loadClass(name);
                Class<?> now = current.loadClass(name);
                MEMBER.matcher(row).results().forEach(member -> {
                    int arity = member.group(2).isEmpty() ? 0 : member.group(2).split(",", -1).length;
                    assertThat(signatures(before, member.group(1), arity))
                            .as("%s of %s", member.group(), name)
                            .isNotEmpty()
                            .isSubsetOf(signatures(now, member.group(1), arity));
                });
                if (now.isInterface() && !now.isSealed()) {
                    assertThat(abstractMethods(now))
                            .as("what a plug-in must implement")
                            .isSubsetOf(abstractMethods(before));
                }
            }
        }
    }

    private static List<String> documentedTypes() throws IOException {
        return Files.readAllLines(ClusterTest.checkout().resolve("docs/api.md")).stream()
                .dropWhile(line -> !line.equals("## Java API"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("| `"))
                .toList();
    }

    /** A constructor has the name of its type. */
    private static List<String> signatures(Class<?> type, String name, int arity) {
        Stream<? extends Executable> named = name.equals(type.getSimpleName())
                ? Arrays.stream(type.getConstructors())
                : Arrays.stream(type.getMethods())
                        .filter(method -> method.getName().equals(name));
        return named.filter(member -> member.getParameterCount() == arity)
                .map(member -> member.toGenericString().replaceAll("\\b(final|synchronized|default|abstract) ", ""))
                .toList();
    }

    private static List<String> abstractMethods(Class<?> type) {
        return Arrays.stream(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .map(Method::toGenericString)
                .toList();
    }
}
