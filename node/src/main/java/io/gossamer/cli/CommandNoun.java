package io.gossamer.cli;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A noun under which related commands are also offered, as in {@code nodes drain}. The commands keep their top-level names.
 *
 * <p>No noun is the name of a command that takes arguments, since a node or a service may be called like a subcommand.
 */
@NullMarked
enum CommandNoun {
    NODES(
            "List, add and remove nodes.",
            "ls=members near invite join check interfaces drain leave forget evict identity"),
    NET("Inspect and measure links.", "links matrix path probe history bandwidth capacity throughput analyze"),
    ARCHIVE(
            "Query, export and back up the past.",
            "incidents timeline availability report export storage backup restore"),
    ACCESS("Manage who may do what.", "status=security token secret audit"),
    ADMIN("Maintain a daemon.", "reload log-level events raft debug completion version");

    /** What a noun runs when no subcommand is named, if it has this subcommand. */
    static final String DEFAULT = "ls";

    private final String description;
    private final String members;

    CommandNoun(String description, String members) {
        this.description = description;
        this.members = members;
    }

    static Optional<CommandNoun> named(String word) {
        return Arrays.stream(values()).filter(noun -> noun.word().equals(word)).findFirst();
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    String description() {
        return description;
    }

    /** Each subcommand's name, with the top-level command that it runs. */
    Map<String, String> commands() {
        Map<String, String> commands = new LinkedHashMap<>();
        for (String member : members.split(" ")) {
            String[] names = member.split("=");
            commands.put(names[0], names[names.length - 1]);
        }
        return commands;
    }
}
