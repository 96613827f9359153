package io.gossamer.checks;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks all production classes, except generated ones, against {@link Layers}. */
class ArchitectureTest {
    private static final Places PLACES = new Places(SourceTree.ofCheckout());
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("/io/gossamer/proto/"))
            .importPackages(Layers.ROOT);
    private static final Map<Use, List<Dependency>> USES = CLASSES.stream()
            .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .collect(Collectors.groupingBy(dependency -> new Use(
                    dependency.getOriginClass().getPackageName(),
                    dependency.getTargetClass().getBaseComponentType().getPackageName())));

    private record Use(String fromPackage, String toPackage) {}

    @Test
    void eachPackageUsesOnlyThoseListedForIt() {
        assertNoDependency(
                (from, to) -> Layers.isWithin(to, Layers.ROOT)
                        && !Layers.mayUse(Layers.prefix(from, 1), Layers.prefix(to, 1)),
                "Layers.MAY_USE does not list it: pass the value in, publish an event, or add it there");
    }

    @Test
    void onlyTheWiringMayUseACollector() {
        assertThat(Layers.NODE)
                .filteredOn(user -> !Collections.disjoint(Layers.MAY_USE.get(user), Layers.COLLECTORS))
                .hasSameElementsAs(Layers.WIRING);
    }

    @Test
    void topLevelPackagesFormNoCycle() {
        slices().assignedFrom(new Packages(1)).should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void packagesOneLevelDownInNodeFormNoCycle() {
        slices().assignedFrom(new Packages(2)).should().beFreeOfCycles().check(CLASSES);
        slices().matching(Layers.ROOT + ".workloads.(**)")
                .should()
                .beFreeOfCycles()
                .check(CLASSES);
    }

    @Test
    void everyTopLevelPackageHasALayer() {
        assertThat(CLASSES.stream()
                        .map(type -> Layers.prefix(type.getPackageName(), 1))
                        .distinct())
                .allMatch(name ->
                        Layers.LIBRARIES.contains(name) || Layers.NODE.contains(name) || Layers.TOOLING.contains(name));
        assertThat(Layers.NODE).hasSizeLessThanOrEqualTo(26);
    }

    @Test
    void groupingAndRankingKnowNoSpansLogsOrSockets() {
        assertNoDependency(
                (from, to) -> Layers.isWithinAny(from, Layers.CAUSE_LOGIC)
                        && (Layers.isWithinAny(to, Layers.SOURCE_DATA) || Layers.isWithin(to, "io.opentelemetry")),
                "a source turns its data into observations");
        assertThat(CLASSES.stream()
                        .filter(type -> Layers.isWithinAny(type.getPackageName(), Layers.CAUSE_LOGIC))
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .map(dependency -> dependency.getTargetClass().getName())
                        .distinct())
                .isNotEmpty()
                .noneMatch(name -> name.matches(".*[.$]\\w*(Span|Socket|CauseSample|Log(?![a-z])).*"));
    }

    @Test
    void confinedLibrariesStayBehindTheirAdapters() {
        Layers.CONFINED_LIBRARIES.forEach((library, users) -> assertNoDependency(
                (from, to) -> Layers.isWithin(to, library)
                        && !Layers.isWithinAny(from, Layers.TOOLING)
                        && !Layers.isWithinAny(from, users),
                "only " + users + " may use " + library));
    }

    @Test
    void pureCodeUsesNoClockThreadOrIo() {
        Set<Flaw> flaws = new TreeSet<>();
        for (JavaClass subject : CLASSES) {
            if (Layers.isPure(subject.getPackageName())) {
                Purity.check(subject, PLACES, flaws);
            }
        }
        Flaw.assertNone(flaws);
        assertNoDependency(
                (from, to) -> Layers.IMPURE_LIBRARIES.stream().anyMatch(library -> Layers.isWithin(to, library))
                        && Layers.isPure(from),
                "pure code returns values and leaves I/O and logging to an adapter");
    }

    /** A renamed package must not silently lose its purity check. */
    @Test
    void everyPurePackageExists() {
        assertThat(Layers.PURE).allMatch(name -> CLASSES.containPackage(Layers.ROOT + "." + name));
    }

    /** Reports each dependency between two packages that {@code forbidden} matches, once per file and class used. */
    private static void assertNoDependency(BiPredicate<String, String> forbidden, String remedy) {
        Map<String, Flaw> flaws = new TreeMap<>();
        USES.forEach((use, dependencies) -> {
            if (forbidden.test(use.fromPackage(), use.toPackage())) {
                for (Dependency dependency : dependencies) {
                    JavaClass used = dependency.getTargetClass().getBaseComponentType();
                    Flaw flaw = new Flaw(PLACES.of(dependency), "uses " + used.getFullName(), remedy);
                    flaws.merge(flaw.place().path() + flaw.what(), flaw, Flaw::first);
                }
            }
        });
        Flaw.assertNone(flaws.values());
    }

    /** Slices by top-level package, and those of {@code node} down to {@code depth}. */
    private record Packages(int depth) implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return Layers.isWithin(type.getPackageName(), Layers.ROOT)
                    ? SliceIdentifier.of(Layers.prefix(
                            type.getPackageName(), Layers.isWithinAny(type.getPackageName(), Layers.NODE) ? depth : 1))
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "packages at depth " + depth;
        }
    }
}
