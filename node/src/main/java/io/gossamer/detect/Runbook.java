package io.gossamer.detect;

import io.gossamer.proto.CauseSuspect;
import io.gossamer.text.Escape;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Gives the commands with which to look into a fault. They only read, and each name in them is one word of the shell. */
@NullMarked
public final class Runbook {
    private static final int COMMANDS_MAX = 2;

    /** A command's range begins this long before the onset, to show what was usual. */
    private static final long LEAD_SECONDS = 300;

    /** @param program empty unless it is a program or a workload */
    private record Place(String program, List<String> nodes, String service, long onsetSeconds) {
        String node() {
            return nodes.isEmpty() ? "" : nodes.get(0);
        }

        String since() {
            return onsetSeconds > LEAD_SECONDS ? " --since " + Instant.ofEpochSecond(onsetSeconds - LEAD_SECONDS) : "";
        }

        Optional<String> logs() {
            return program.isEmpty()
                    ? command("logs --service %s", service).map(text -> text + since())
                    : command("logs --attribute %s", "gossamer.program=" + program)
                            .map(text -> text + since());
        }

        Optional<String> changes() {
            return command("changes --host %s", node()).or(() -> command("changes --service %s", service));
        }

        Optional<String> calls() {
            return command("calls %s", program.isEmpty() ? service : program).map(text -> text + since());
        }

        Optional<String> programs() {
            return command("programs %s --connections", node());
        }

        Optional<String> host() {
            return command("host %s", node()).map(text -> text + since());
        }

        Optional<String> links() {
            return command("links %s", node());
        }

        Optional<String> path() {
            return nodes.size() < 2 ? Optional.empty() : command("path %s %s", nodes.get(0), nodes.get(1));
        }

        Optional<String> services() {
            return command("services %s", service).map(text -> text + since());
        }

        Optional<String> workload() {
            return command("workloads %s", program.replaceFirst(" \\(.*\\)$", ""));
        }
    }

    private Runbook() {}

    /** For a suspect: at most two commands, the more telling first. */
    public static List<String> commands(CauseSuspect cause) {
        String identity = cause.getIdentity();
        boolean ofProgram = cause.getKind().equals("program") && identity.contains(" on ");
        Place place = new Place(
                ofProgram ? identity.substring(0, identity.lastIndexOf(" on ")) : "",
                cause.getNodesList(),
                cause.getService(),
                cause.getOnset().getSeconds());
        Stream<Optional<String>> own = switch (cause.getMechanism()) {
            case "crashed", "halted", "unready" -> Stream.of(place.workload(), place.changes());
            case "stopped", "restarted", "error", "changed", "warning", "failing", "certificate" ->
                Stream.of(place.logs(), place.changes());
            case "frozen", "closed", "misdirected" -> Stream.of(place.programs(), place.changes());
            case "unresolved", "unreachable" -> Stream.of(place.calls(), place.changes());
            case "limit" -> Stream.of(place.logs(), place.host());
            case "hog", "busy" -> Stream.of(place.host(), place.programs());
            case "crowded", "no_answer", "saturated" -> Stream.of(place.calls(), place.programs());
            default -> Stream.empty();
        };
        Stream<Optional<String>> ofKind = switch (cause.getKind()) {
            case "host" -> Stream.of(place.host(), place.links());
            case "network" -> Stream.of(place.path(), place.links());
            default ->
                Stream.of(
                        cause.getExampleTracesList().stream().findFirst().flatMap(id -> command("trace %s", id)),
                        place.services(),
                        place.logs());
        };
        return first(Stream.concat(own, ofKind));
    }

    /** For an alert without a cause, by its labels. */
    public static List<String> commands(String rule, Map<String, String> labels, long onsetSeconds) {
        String workload = labels.getOrDefault("workload", "");
        String namespace = labels.getOrDefault("namespace", "");
        Place place = new Place(
                workload.isEmpty() || namespace.isEmpty()
                        ? labels.getOrDefault("program", workload)
                        : namespace + "/" + workload,
                Stream.of("node", "from", "to")
                        .filter(labels::containsKey)
                        .map(label -> labels.getOrDefault(label, ""))
                        .toList(),
                labels.getOrDefault("service", ""),
                onsetSeconds);
        if (labels.containsKey("target")) {
            return first(Stream.of(command("target show %s", labels.getOrDefault("target", "")), place.services()));
        }
        return first(
                switch (rule.split("_", 2)[0]) {
                    case "workload" -> Stream.of(place.workload(), place.changes());
                    case "program", "error", "unit" -> Stream.of(place.logs(), place.programs());
                    case "host" -> Stream.of(place.host(), place.programs());
                    case "service" -> Stream.of(place.services(), place.logs());
                    default -> Stream.of(place.path(), place.links(), place.host());
                });
    }

    private static List<String> first(Stream<Optional<String>> commands) {
        return commands.flatMap(Optional::stream).distinct().limit(COMMANDS_MAX).toList();
    }

    /** Empty if a name is missing or shortened, or could be read as an option, a file of arguments or a control sequence. */
    private static Optional<String> command(String form, String... names) {
        boolean usable = Stream.of(names)
                .allMatch(name ->
                        name.matches("[^-@].*[^…]|\\w") && Escape.line(name).equals(name));
        return usable
                ? Optional.of("gossamer "
                        + form.formatted(Stream.of(names).map(Escape::shell).toArray()))
                : Optional.empty();
    }
}
