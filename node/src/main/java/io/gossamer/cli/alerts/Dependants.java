package io.gossamer.cli.alerts;

import io.gossamer.alerting.match.Matchers;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceMapNode;
import io.gossamer.text.Names;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the services that depend on what a silence matches. The silence does not mute them. */
@NullMarked
final class Dependants {
    private static final Set<String> LABELS = Set.of("service", "program", "node");

    private Dependants() {}

    /** Whether the matchers select something that the service map knows. */
    static boolean applyTo(Matchers matchers) {
        return matchers.all().stream().anyMatch(matcher -> LABELS.contains(matcher.name()) && !matcher.isNegative());
    }

    static Optional<String> warning(Matchers matchers, ServiceDependenciesReply map) {
        Matchers known = new Matchers(matchers.all().stream()
                .filter(matcher -> LABELS.contains(matcher.name()))
                .toList());
        Set<String> silenced = map.getNodesList().stream()
                .filter(node -> isMatched(node, known))
                .map(ServiceMapNode::getName)
                .collect(Collectors.toSet());
        Set<String> reached = new HashSet<>(silenced);
        Deque<String> open = new ArrayDeque<>(silenced);
        while (!open.isEmpty()) {
            String callee = open.remove();
            map.getDependenciesList().stream()
                    .filter(call -> call.getCallee().equals(callee))
                    .map(ServiceDependency::getCaller)
                    .filter(reached::add)
                    .forEach(open::add);
        }
        SortedSet<String> callers = new TreeSet<>(reached);
        // These stand for many callers, and raise no alert of their own.
        map.getNodesList().stream()
                .filter(node -> node.getType().matches("clients|host"))
                .forEach(node -> callers.remove(node.getName()));
        callers.removeIf(name -> known.matches(Map.of("service", name)) || silenced.contains(name));
        return callers.isEmpty()
                ? Optional.empty()
                : Optional.of("these depend on what you silenced, and still page if they fail: "
                        + Names.firstFew(callers) + "; silence them too with service=NAME");
    }

    private static boolean isMatched(ServiceMapNode node, Matchers matchers) {
        return Stream.concat(Stream.of(""), node.getNodesList().stream())
                .anyMatch(host -> matchers.matches(
                        Map.of("service", node.getName(), "program", node.getProgram(), "node", host)));
    }
}
