package io.gossamer.lab.replay.variation;

import io.gossamer.lab.replay.RecordedRun;
import io.gossamer.topology.Product;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives other names to hosts, targets, sites, services and the programs that the analysis does not know. */
final class Renaming {
    private static final int CACHED_TEXTS_MAX = 20_000;

    private Renaming() {}

    static Trial of(RecordedRun run, Random random) {
        Set<String> old = new TreeSet<>(run.truth().hosts().keySet());
        Inventory.byHost(run).values().stream()
                .flatMap(host -> host.programs.stream())
                .filter(name ->
                        name.matches("[a-z-]{4,}") && Product.ofProgram(name).isEmpty() && !Product.isRuntime(name))
                .forEach(old::add);
        run.frames()
                .forEach(frame -> Frames.evidence(frame)
                        .getLeader()
                        .getTargetsList()
                        .forEach(target -> old.add(target.getName())));
        Map<String, String> names = new TreeMap<>();
        old.forEach(name -> names.put(name, newName(random)));
        // A site is named by the file of its access log.
        names.put("nginx/access.log", "nginx/" + newName(random) + ".access.log");
        UnaryOperator<String> rename = replacing(names);

        Map<String, String> hosts = new TreeMap<>();
        run.truth().hosts().forEach((name, address) -> hosts.put(rename.apply(name), address));
        return Trial.of(run.with(
                hosts,
                run.truth().scenarios().stream()
                        .map(each -> each.withAnswer(
                                each.guilty().stream()
                                        .map(rename)
                                        .flatMap(Renaming::spellings)
                                        .toList(),
                                each.trigger().stream().map(rename).toList(),
                                each.alike().stream().map(rename).toList(),
                                each.never().stream().map(rename).toList()))
                        .toList(),
                run.frames().stream()
                        .map(frame -> Frames.withTexts(frame, rename))
                        .toList()));
    }

    /** The ends of a link are written in order of their names. */
    private static Stream<String> spellings(String guilty) {
        return Stream.of(guilty, guilty.replaceFirst("(.+) ↔ (.+)", "$2 ↔ $1")).distinct();
    }

    static String newName(Random random) {
        StringBuilder name = new StringBuilder();
        for (int syllable = 0; syllable < 4; syllable++) {
            name.append("bdgklmnrtz".charAt(random.nextInt(10))).append("aeiou".charAt(random.nextInt(5)));
        }
        return name.toString();
    }

    /** Replaces whole words in any case. */
    static UnaryOperator<String> replacing(Map<String, String> names) {
        Map<String, String> anyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        anyCase.putAll(names);
        Pattern words = Pattern.compile(names.keySet().stream()
                .sorted(Comparator.reverseOrder())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?i)(?<![a-z0-9])(?:", ")(?![a-z0-9])")));
        Map<String, String> cache = new HashMap<>();
        return text -> {
            if (cache.size() >= CACHED_TEXTS_MAX) {
                cache.clear();
            }
            return cache.computeIfAbsent(
                    text,
                    first -> words.matcher(text)
                            .replaceAll(word ->
                                    Matcher.quoteReplacement(anyCase.getOrDefault(word.group(), word.group()))));
        };
    }
}
