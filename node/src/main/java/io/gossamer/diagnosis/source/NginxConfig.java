package io.gossamer.diagnosis.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the directives of nginx's configuration, with the files that it includes. */
final class NginxConfig {
    /** Stands in the place of a file that could not be read. */
    static final String UNREAD = "(unread)";

    private static final int BYTES_MAX = 8 << 20;
    private static final int DEPTH_MAX = 16;
    private static final long SLACK_MILLIS = 1_000;
    private static final Pattern TOKEN = Pattern.compile(
            "#[^\\n]*+|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'|[;{}]|(?:\\$\\{\\w++}|[^\\s;{}])++");

    /** @param words its name and its arguments */
    record Directive(List<String> words, List<Directive> block) {
        boolean is(String name) {
            return words.getFirst().equals(name);
        }

        /** The first one, or an empty string. */
        String argument() {
            return words.size() > 1 ? words.get(1) : "";
        }

        /** Itself and all that it holds. */
        Stream<Directive> all() {
            return Stream.concat(Stream.of(this), block.stream().flatMap(Directive::all));
        }
    }

    private final Path main;
    private long bytesLeft = BYTES_MAX;
    private long changedUnixMillis = Long.MIN_VALUE;

    private NginxConfig(Path main) {
        this.main = main;
    }

    /** Empty if a file has changed since nginx loaded it. */
    static Optional<Directive> read(Path main, long loadedUnixMillis) {
        NginxConfig config = new NginxConfig(main);
        Directive read = new Directive(List.of("main"), config.include(main.toString(), 0));
        return config.changedUnixMillis > loadedUnixMillis + SLACK_MILLIS ? Optional.empty() : Optional.of(read);
    }

    private List<Directive> include(String pattern, int depth) {
        List<Directive> found = new ArrayList<>();
        try {
            for (Path file : expand(main.resolveSibling(pattern))) {
                // Each file costs a little, so that includes of empty files end too.
                bytesLeft -= Files.size(file) + 1_024;
                if (!Files.isRegularFile(file) || bytesLeft < 0 || depth > DEPTH_MAX) {
                    throw new IOException("beyond the limits");
                }
                changedUnixMillis = Math.max(
                        changedUnixMillis, Files.getLastModifiedTime(file).toMillis());
                String text = new String(Files.readAllBytes(file), UTF_8);
                found.addAll(block(
                        TOKEN.matcher(text).results().map(MatchResult::group).iterator(), depth));
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            found.add(new Directive(List.of(UNREAD), List.of()));
        }
        return found;
    }

    private static List<Path> expand(Path pattern) throws IOException {
        String name = String.valueOf(pattern.getFileName());
        if (!name.matches(".*[*?\\[].*")) {
            return List.of(pattern);
        }
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> matches = Files.newDirectoryStream(pattern.resolveSibling("."), name)) {
            matches.forEach(files::add);
        }
        files.removeIf(file -> String.valueOf(file.getFileName()).startsWith("."));
        return files;
    }

    private List<Directive> block(Iterator<String> tokens, int depth) throws IOException {
        if (depth > DEPTH_MAX) {
            throw new IOException("nested too deeply");
        }
        List<Directive> found = new ArrayList<>();
        List<String> words = new ArrayList<>();
        while (tokens.hasNext()) {
            String token = tokens.next();
            if (token.equals("}")) {
                break;
            } else if (token.equals(";") || token.equals("{")) {
                List<Directive> inner = token.equals("{") ? block(tokens, depth + 1) : List.of();
                if (words.size() == 2 && words.getFirst().equals("include")) {
                    found.addAll(include(words.get(1), depth + 1));
                } else if (!words.isEmpty()) {
                    found.add(new Directive(List.copyOf(words), inner));
                }
                words.clear();
            } else if (!token.startsWith("#")) {
                words.add(token.replaceFirst("(?s)^([\"'])(.*)\\1$", "$2"));
            }
        }
        return found;
    }
}
