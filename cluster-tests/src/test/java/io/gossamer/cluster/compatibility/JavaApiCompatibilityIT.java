package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.PreviousRelease;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.ClassFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiHasAccessModifier;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the supported Java API with each release's, using japicmp. */
@Tag("extended")
class JavaApiCompatibilityIT {
    private static final Pattern NODE_API =
            Pattern.compile("io\\.gossamer\\.(cli\\.Main|daemon\\.Daemon|config\\..*|notify\\.(Notifier|Message)"
                    + "|detect\\.(Detector|RuleDefinition)|tracing\\.clean\\.SpanProcessor)");
    private static final Pattern OWN_TYPE = Pattern.compile("io\\.gossamer(\\.[a-z]+)+\\.[A-Z][\\w$]*");

    @ParameterizedTest
    @EnumSource
    void programsWrittenAgainstTheReleaseStillCompileAndLink(PreviousRelease release) throws Exception {
        Jars released = Jars.released(release);
        assertThat(incompatibilities(released, Jars.current())).isEmpty();
    }

    @Test
    void removedTypeIsReported() throws Exception {
        Jars released = Jars.released(PreviousRelease.V0_2);
        Jars withoutNode = new Jars(released.all().stream()
                .filter(jar -> !jar.endsWith("gossamer-node.jar"))
                .toList());
        assertThat(incompatibilities(released, withoutNode))
                .contains(
                        "io.gossamer.daemon.Daemon: CLASS_REMOVED",
                        "io.gossamer.cli.command.Terminal: CLASS_REMOVED",
                        "io.gossamer.tracing.clean.SpanProcessor: CLASS_REMOVED",
                        "io.gossamer.notify.NotifyDriver$Sender: CLASS_REMOVED",
                        "io.gossamer.text.Url: CLASS_REMOVED");
    }

    private static List<String> incompatibilities(Jars before, Jars after) throws Exception {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(before.all().stream().map(Path::toString).toList());
        options.setNewClassPath(after.all().stream().map(Path::toString).toList());
        options.setNoAnnotations(true);
        Set<String> supported = supportedTypes(before);
        options.getFilters().getIncludes().add((ClassFilter) type -> supported.contains(type.getName()));

        List<String> found = new ArrayList<>();
        for (JApiClass type : new JarArchiveComparator(options).compare(archives(before), archives(after))) {
            String name = type.getFullyQualifiedName();
            report(name, type, found);
            report(name + " superclass", type.getSuperclass(), found);
            type.getInterfaces().forEach(parent -> report(name + " " + parent.getFullyQualifiedName(), parent, found));
            type.getConstructors().forEach(constructor -> report(name + " constructor", constructor, found));
            type.getMethods().forEach(method -> report(name + "#" + method.getName(), method, found));
            type.getFields().forEach(field -> report(name + "#" + field.getName(), field, found));
        }
        return found;
    }

    private static void report(String where, JApiCompatibility element, List<String> found) {
        if (element instanceof JApiHasAccessModifier member && wasInternal(member)) {
            return;
        }
        for (JApiCompatibilityChange change : element.getCompatibilityChanges()) {
            boolean compatible = change.isBinaryCompatible() && change.isSourceCompatible();
            if (!compatible && change.getType() != JApiCompatibilityChangeType.METHOD_NEW_DEFAULT) {
                found.add(where + ": " + change.getType());
            }
        }
    }

    private static boolean wasInternal(JApiHasAccessModifier member) {
        return member.getAccessModifier()
                .getOldModifier()
                .filter(access -> access == AccessModifier.PRIVATE || access == AccessModifier.PACKAGE_PROTECTED)
                .isPresent();
    }

    /**
     * The public types of protocol and storage, node's entry points, and every type that their signatures lead to. Generated classes
     * follow from the definitions that {@link ProtobufCompatibilityIT} checks.
     */
    private static Set<String> supportedTypes(Jars jars) throws Exception {
        Deque<String> pending = new ArrayDeque<>(jars.classNames("protocol"));
        pending.addAll(jars.classNames("storage"));
        jars.classNames("node").stream().filter(NODE_API.asMatchPredicate()).forEach(pending::add);
        Set<String> supported = new TreeSet<>();
        try (URLClassLoader loader = jars.newLoader()) {
            while (!pending.isEmpty()) {
                Class<?> type = loader.loadClass(pending.remove());
                if (isPublic(type)
                        && !type.getPackageName().equals("io.gossamer.proto")
                        && supported.add(type.getName())) {
                    signatures(type)
                            .flatMap(signature -> OWN_TYPE.matcher(signature).results())
                            .map(MatchResult::group)
                            .forEach(pending::add);
                }
            }
        }
        return supported;
    }

    private static boolean isPublic(Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()));
    }

    private static Stream<String> signatures(Class<?> type) {
        return Stream.of(
                        Arrays.stream(type.getMethods()).map(Method::toGenericString),
                        Arrays.stream(type.getConstructors()).map(Constructor::toGenericString),
                        Arrays.stream(type.getFields()).map(Field::toGenericString),
                        Arrays.stream(type.getClasses()).map(Class::getName))
                .flatMap(stream -> stream);
    }

    private static List<JApiCmpArchive> archives(Jars jars) {
        return jars.own().stream()
                .map(jar -> new JApiCmpArchive(jar.toFile(), "0"))
                .toList();
    }
}
