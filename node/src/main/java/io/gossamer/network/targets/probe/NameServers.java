package io.gossamer.network.targets.probe;

import io.gossamer.core.os.libc.LibC;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** This host's DNS resolver, for the messages about lookups that it did not answer. */
@NullMarked
final class NameServers {
    static final String UNKNOWN = "of this host";
    private static final Path CONFIG = Path.of("/etc/resolv.conf");
    /** The C library uses no more. */
    private static final int SERVERS_MAX = 3;

    private static final int EAI_AGAIN = -3;

    private NameServers() {}

    /** The addresses of the configured servers. Reads a file. */
    static String describe() {
        try {
            String servers = Files.readAllLines(CONFIG, StandardCharsets.ISO_8859_1).stream()
                    .map(line -> line.strip().split("\\s+", 3))
                    .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                    .limit(SERVERS_MAX)
                    .map(words -> Escape.truncate(words[1], 64))
                    .collect(Collectors.joining(", "));
            return servers.isEmpty() ? UNKNOWN : servers;
        } catch (IOException unreadable) {
            return UNKNOWN;
        }
    }

    /** Tells a timeout or server failure from a name that does not exist. Java passes on only the C library's text, which may be translated. */
    static boolean gaveNoAnswer(UnknownHostException failure) {
        String message = String.valueOf(failure.getMessage());
        try {
            return message.endsWith(LibC.gai_strerror(EAI_AGAIN));
        } catch (LinkageError portable) {
            return message.endsWith("Temporary failure in name resolution") || message.endsWith("Try again");
        }
    }
}
