package io.gossamer.host.programs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.identity.AtomicFile;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.text.Escape;
import io.gossamer.topology.Product;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells apart the instances of a program that run at the same time in different units or as different users. The one that was there first
 * keeps the plain name, and the others get one such as "Redis (cache)". Names outlast restarts of the daemon. For one thread.
 */
final class InstanceNames {
    /** Above half of this, the oldest instances that no longer run are forgotten. */
    static final int QUALIFIED_MAX = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(InstanceNames.class);
    private static final int QUALIFIER_LENGTH_MAX = 40;

    /** systemd names the unit of an accepted connection after its number and addresses. */
    private static final Pattern CONNECTION = Pattern.compile("@\\d+-(?:.*:.*|\\d+-\\d+)\\.service$");

    static String withoutConnection(String unit) {
        return unit.indexOf('@') < 0 ? unit : CONNECTION.matcher(unit).replaceFirst(".service");
    }

    /** What stays the same across an instance's restarts. */
    record Instance(String program, String unit, int uid) {
        private static final int DYNAMIC_UID_MIN = 61_184;
        private static final int DYNAMIC_UID_MAX = 65_519;

        /** Workers that outlive their main process still belong to its user. A unit's dynamic user changes at each start. */
        static Instance of(String program, Family family) {
            ProcessEntry root = family.root();
            int uid = root.master == null ? root.uid : root.master.uid;
            String unit = family.scope().unit();
            return new Instance(
                    program,
                    withoutConnection(unit),
                    !unit.isEmpty() && uid >= DYNAMIC_UID_MIN && uid <= DYNAMIC_UID_MAX ? DYNAMIC_UID_MIN : uid);
        }

        /** What its unit's name adds to the program's, which may be nothing. */
        String unitPart() {
            return unit.replaceFirst("\\.service$", "")
                    .replaceFirst("(?i)^(?:.*@|" + Pattern.quote(program) + "(?:-server)?(?:[-_.]|$))", "");
        }
    }

    /** @param served whether it has listened, so that a passing process cannot take its name while it restarts */
    private record Holder(Instance instance, boolean served) {}

    private final AtomicFile file;
    private final IntFunction<String> users;
    private final Map<String, Holder> plain = new HashMap<>();
    private final Map<Instance, String> qualifiers = new LinkedHashMap<>();
    private String saved = "";

    InstanceNames(Path dataDirectory, IntFunction<String> users) {
        this.users = users;
        file = new AtomicFile(dataDirectory.resolve("program-names"));
        try {
            saved = new String(file.read().orElse(new byte[0]), UTF_8);
            saved.lines().limit(2L * QUALIFIED_MAX).forEach(this::restore);
        } catch (DataDirectoryException e) {
            LOG.warn("Instances of the same program are named again: {}", e.getMessage());
        }
    }

    private void restore(String line) {
        String[] fields = line.split("\t", -1);
        if (fields.length == 4 && fields[2].matches("-?\\d{1,10}")) {
            Instance instance = new Instance(fields[0], fields[1], (int) Long.parseLong(fields[2]));
            if (fields[3].isEmpty()) {
                plain.put(instance.program(), new Holder(instance, true));
            } else {
                qualifiers.put(instance, fields[3]);
            }
        }
    }

    String name(String program, Family family) {
        return qualifiers.isEmpty() ? program : name(Instance.of(program, family));
    }

    String name(Instance instance) {
        String qualifier = qualifiers.get(instance);
        return qualifier == null ? instance.program() : instance.program() + " (" + qualifier + ")";
    }

    /** @param listening those of the running instances that have a port */
    void update(Collection<Instance> running, Set<Instance> listening) {
        Map<String, List<Instance>> byProgram =
                running.stream().distinct().collect(Collectors.groupingBy(Instance::program));
        byProgram.forEach((program, instances) -> assign(program, instances, listening));
        Set<Instance> alive = new HashSet<>(running);
        for (Instance oldest : List.copyOf(qualifiers.keySet())) {
            if (qualifiers.size() > QUALIFIED_MAX / 2 && !alive.contains(oldest)) {
                qualifiers.remove(oldest);
            }
        }
        Set<String> shared = qualifiers.keySet().stream().map(Instance::program).collect(Collectors.toSet());
        plain.keySet().removeIf(program -> !byProgram.containsKey(program) && !shared.contains(program));
        save(shared);
    }

    private void assign(String program, List<Instance> instances, Set<Instance> listening) {
        List<Instance> unnamed =
                instances.stream().filter(each -> !qualifiers.containsKey(each)).toList();
        Optional<Holder> holder = Optional.ofNullable(plain.get(program));
        Optional<Instance> first = holder.map(Holder::instance).filter(unnamed::contains);
        if (first.isEmpty() && unnamed.size() == instances.size()) {
            first = only(unnamed, each -> true)
                    .or(() -> only(unnamed, listening::contains))
                    .or(() -> only(unnamed, each -> listening.contains(each) && isStandard(each)));
        }
        if (first.isPresent()
                && (listening.contains(first.get())
                        || !holder.map(Holder::served).orElse(false))) {
            plain.put(program, new Holder(first.get(), listening.contains(first.get())));
        }
        for (Instance instance : unnamed) {
            if (!first.equals(Optional.of(instance)) && qualifiers.size() < QUALIFIED_MAX) {
                qualifiers.put(instance, qualifier(instance, instances));
            }
        }
    }

    private static boolean isStandard(Instance instance) {
        return !instance.unit().isEmpty() && instance.unitPart().isEmpty();
    }

    private static Optional<Instance> only(List<Instance> instances, Predicate<Instance> wanted) {
        List<Instance> found = instances.stream().filter(wanted).limit(2).toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    private String qualifier(Instance instance, List<Instance> siblings) {
        String unit = isStandard(instance) ? instance.unit().replaceFirst("\\.service$", "") : instance.unitPart();
        boolean ownUnit = !unit.isEmpty()
                && only(siblings, each -> each.unit().equals(instance.unit())).isPresent();
        boolean ownUser = only(siblings, each -> each.uid() == instance.uid()).isPresent();
        String word = ownUnit ? unit : users.apply(instance.uid());
        if (!ownUnit && !ownUser) {
            word = (unit.isEmpty() ? "no unit" : unit) + " as " + word;
        }
        word = word.replaceAll("[^\\p{L}\\d_. -]", "_");
        // A server's name in parentheses would say that the program is that server.
        String wanted = (Product.isTitle(word) ? ownUnit ? "unit " : "user " : "")
                + word.substring(0, Math.min(word.length(), QUALIFIER_LENGTH_MAX));
        Set<String> taken = new HashSet<>();
        qualifiers.forEach((other, qualifier) -> {
            boolean predecessor = ownUnit && other.unit().equals(instance.unit());
            if (other.program().equals(instance.program()) && !predecessor) {
                taken.add(qualifier);
            }
        });
        String free = wanted;
        for (int number = 2; taken.contains(free); number++) {
            free = wanted + " " + number;
        }
        return free;
    }

    /** A host on which no names collide writes nothing. */
    private void save(Set<String> shared) {
        StringBuilder text = new StringBuilder();
        qualifiers.forEach((instance, qualifier) -> text.append(line(instance, qualifier)));
        shared.stream()
                .sorted()
                .flatMap(program -> Optional.ofNullable(plain.get(program)).stream())
                .forEach(holder -> text.append(line(holder.instance(), "")));
        if (!saved.contentEquals(text)) {
            saved = text.toString();
            try {
                file.write(saved.getBytes(UTF_8));
            } catch (DataDirectoryException e) {
                LOG.warn("Failed to save the names of programs, so they may change at a restart: {}", e.getMessage());
            }
        }
    }

    private static String line(Instance instance, String qualifier) {
        return instance.program() + "\t" + Escape.line(instance.unit()) + "\t" + instance.uid() + "\t" + qualifier
                + "\n";
    }
}
