package io.gossamer.topology;

import io.gossamer.text.VisitorText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the server that a message about a failed call means, by the names and ports of those that run. It needs no entry in the catalogue. */
public final class Mentions {
    /** A shorter name may be any word. */
    private static final int NAME_LENGTH_MIN = 4;

    private static final Pattern SUFFIX = Pattern.compile("(?:[-_.]?(?:server|daemon)|(?<=\\w{4})d)?[\\d.]*$");

    private Mentions() {}

    /** Empty unless the message fits exactly one program. */
    public static Optional<Entity> in(String message, Entity author, Topology topology) {
        String own = VisitorText.removeFrom(message).toLowerCase(Locale.ROOT);
        List<Entity> meant = topology.servers().stream()
                .filter(server -> !server.name().equals(author.name()) && !Product.isRuntime(server.name()))
                .filter(server -> !WorkloadName.areApart(server.name(), author.name())
                        || topology.calledBy(author).contains(server))
                .filter(server -> spellings(server, topology)
                        .anyMatch(word -> word.matcher(own).find()))
                .toList();
        List<Entity> called =
                meant.stream().filter(topology.calledBy(author)::contains).toList();
        List<Entity> likely = called.isEmpty() ? meant : called;
        return likely.size() == 1 ? Optional.of(likely.get(0)) : Optional.empty();
    }

    /** Neither a directory nor a line of a source file counts. */
    private static Stream<Pattern> spellings(Entity server, Topology topology) {
        String name = WorkloadName.workloadOf(server.name()).toLowerCase(Locale.ROOT);
        Stream<String> names = Stream.of(name, SUFFIX.matcher(name).replaceFirst(""))
                .filter(each -> each.length() >= NAME_LENGTH_MIN)
                .map(each -> "(?<![\\w/])" + Pattern.quote(each) + "(?![a-z/])");
        Stream<String> ports = topology.listenedOn(server).stream()
                .filter(endpoint -> endpoint.port() > 0)
                .map(endpoint -> "(?:\\bport[ =:]{1,2}|(?:localhost|"
                        + Pattern.quote(server.node().toLowerCase(Locale.ROOT)) + ")['\"]?[:,] ?)" + endpoint.port()
                        + "\\b");
        return Stream.concat(names, ports).distinct().map(Pattern::compile);
    }
}
