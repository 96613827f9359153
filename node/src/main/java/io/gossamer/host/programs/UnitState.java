package io.gossamer.host.programs;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The properties of one systemd unit, as {@code systemctl show} prints them. */
record UnitState(Map<String, String> properties) {
    static final String PROPERTIES =
            "Id,ActiveState,SubState,Result,ExecMainStatus,ExecMainExitTimestampMonotonic,Type,Transient,TriggeredBy,BindsTo,RequiredBy,SuccessExitStatus";

    /** Sessions, consoles, and the instances that a socket starts for each connection. */
    private static final Pattern SHORT_LIVED =
            Pattern.compile("(user|user-runtime-dir|.*getty)@.*|.*@\\d+-(\\d+-)*(\\d+|.*:\\d+)\\.service|.*\\.scope");

    /** Blank lines separate the units. A list of records has a line for each. */
    static List<UnitState> parse(String output) {
        return Stream.of(output.split("\n\n"))
                .filter(block -> !block.isBlank())
                .map(block -> new UnitState(block.lines()
                        .map(line -> line.split("=", 2))
                        .filter(pair -> pair.length == 2)
                        .collect(Collectors.toMap(
                                pair -> pair[0],
                                pair -> pair[1],
                                (first, second) -> second.startsWith("{") ? first + second : second))))
                .toList();
    }

    String get(String property) {
        return properties.getOrDefault(property, "");
    }

    List<String> words(String property) {
        return get(property).isEmpty() ? List.of() : List.of(get(property).split(" "));
    }

    String name() {
        return get("Id");
    }

    boolean is(String activeState) {
        return get("ActiveState").equals(activeState);
    }

    /** Also while it waits to be restarted after a failure. */
    boolean hasFailed() {
        return is("failed")
                || (get("SubState").startsWith("auto-restart") && !get("Result").equals("success"));
    }

    boolean hasRun() {
        return !get("ExecMainExitTimestampMonotonic").matches("0?");
    }

    boolean isTimed() {
        return words("TriggeredBy").stream().anyMatch(trigger -> trigger.endsWith(".timer"));
    }

    /** Whether it is meant to keep running. */
    boolean isDaemon() {
        return name().endsWith(".service") && !get("Type").equals("oneshot") && !isTimed();
    }

    boolean isShortLived() {
        return get("Transient").equals("yes") || SHORT_LIVED.matcher(name()).matches();
    }

    /** Whether {@code SuccessExitStatus} lists this exit. */
    boolean accepts(Exit exit) {
        return words("SuccessExitStatus").stream()
                .anyMatch(word -> word.matches("\\d{1,3}")
                        ? exit.equals(Exit.ofStatus(Integer.parseInt(word) << 8))
                        : word.equals("KILL") && exit.equals(Exit.KILLED));
    }
}
