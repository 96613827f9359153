package io.gossamer.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;

/** Parses YAML, and JSON as a part of it. An error names its line and its cause, and quotes no value, which may be a credential. */
@NullMarked
public final class YamlInput {
    public static final int DEPTH_MAX = 32;

    /** Spaces other than the ordinary one, and characters without a width. */
    public static final Pattern INVISIBLE = Pattern.compile("[\\p{Zs}\\p{Cf}&&[^ ]]");

    private static final Pattern INVISIBLE_AT_KEY = Pattern.compile("[ -]*[\\w.]*:?(" + INVISIBLE + ")");

    /** How much of the language a text may use. */
    public enum Dialect {
        /** No aliases and no custom tags, so that a password such as {@code !abc} is not misread. */
        PLAIN,
        /** With aliases, which the caller expands under a limit of its own. */
        FULL
    }

    /** Its message is the cause, without the line. */
    public static final class MalformedException extends IOException {
        private static final long serialVersionUID = 1L;

        private final int line;

        private MalformedException(int lineFromZero, String cause) {
            super(cause);
            line = lineFromZero + 1;
        }

        public int line() {
            return line;
        }
    }

    private YamlInput() {}

    /** The first and only document, or empty if the text has no content. */
    public static Optional<Node> document(String text, Dialect dialect) throws MalformedException {
        List<Node> documents = documents(text, dialect);
        if (documents.size() > 1) {
            throw new MalformedException(
                    line(documents.get(1)) - 1, "a second document begins here; remove the --- before it");
        }
        return documents.stream().findFirst();
    }

    public static List<Node> documents(String text, Dialect dialect) throws MalformedException {

        try {
            check(text, dialect);
            List<Node> documents = new ArrayList<>();
            new Compose(settings(text)).composeAllFromString(text).forEach(documents::add);
            return documents;
        } catch (MarkedYamlEngineException wrong) {
            throw explain(wrong, text);
        } catch (ReaderException control) {
            long line = text.codePoints()
                    .takeWhile(c -> c != control.getCodePoint())
                    .filter(c -> c == '\n')
                    .count();
            throw new MalformedException(
                    (int) line, String.format("invalid YAML: control character U+%04X", control.getCodePoint()));
        } catch (YamlEngineException wrong) {
            throw new MalformedException(
                    0,
                    "invalid YAML: "
                            + String.valueOf(wrong.getMessage())
                                    .lines()
                                    .findFirst()
                                    .orElse(""));
        }
    }

    /** JSON may be indented with tabs, which YAML forbids. */
    public static String ofJson(String json) {
        return json.replace('\t', ' ');
    }

    /** Counted from 1. */
    public static int line(Node node) {
        return node.getStartMark().map(Mark::getLine).orElse(0) + 1;
    }

    /** One buffer holds the whole text: the parser fails on a surrogate pair that straddles two buffers. */
    public static LoadSettings settings(String text) {
        return LoadSettings.builder()
                .setBufferSize(text.length() + 1)
                .setCodePointLimit(Integer.MAX_VALUE)
                .setMaxAliasesForCollections(Integer.MAX_VALUE)
                .build();
    }

    /** Reads the text as a stream of events first, because composing is recursive and would follow any depth. */
    private static void check(String text, Dialect dialect) throws MalformedException {
        List<String> lines = text.lines().toList();
        int depth = 0;
        for (Event event : new Parse(settings(text)).parseString(text)) {
            int line = event.getStartMark().map(Mark::getLine).orElse(0);
            if (dialect == Dialect.PLAIN) {
                requirePlain(event, line);
            }
            if (event instanceof ScalarEvent scalar && scalar.isPlain() && looksLikeKey(scalar, lines)) {
                refuseInvisible(List.of(scalar.getValue()), line);
            }
            depth += event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
            if (depth > DEPTH_MAX) {
                throw new MalformedException(line, "nested deeper than " + DEPTH_MAX + " levels");
            }
        }
    }

    /** A key, or a key and its value that an invisible character has made one text. */
    private static boolean looksLikeKey(ScalarEvent scalar, List<String> lines) {
        return scalar.getValue().matches("[\\w.]+:.*")
                || scalar.getEndMark()
                        .filter(end -> end.getLine() < lines.size()
                                && lines.get(end.getLine()).startsWith(":", end.getColumn()))
                        .isPresent();
    }

    private static void requirePlain(Event event, int line) throws MalformedException {
        if (event instanceof AliasEvent) {
            throw new MalformedException(
                    line, "anchors and aliases are not supported; quote a value that starts with * or &");
        }
        if (event instanceof ScalarEvent scalar
                && (scalar.getTag().filter(tag -> tag.startsWith("!")).isPresent()
                        || (scalar.getAnchor().isPresent() && scalar.getValue().isEmpty()))) {
            throw new MalformedException(
                    line, "tags and anchors are not supported; quote a value that starts with ! or &");
        }
    }

    private static void refuseInvisible(List<String> lines, int firstLine) throws MalformedException {
        for (int i = 0; i < lines.size(); i++) {
            Matcher found = INVISIBLE_AT_KEY.matcher(lines.get(i));
            if (found.lookingAt()) {
                int invisible = found.group(1).codePointAt(0);
                throw new MalformedException(
                        firstLine + i,
                        "%s <U+%04X> next to a key; use an ordinary space"
                                .formatted(Character.getName(invisible).toLowerCase(Locale.ROOT), invisible));
            }
        }
    }

    private static MalformedException explain(MarkedYamlEngineException wrong, String text) throws MalformedException {
        int line = wrong.getProblemMark().map(Mark::getLine).orElse(0);
        List<String> lines = text.lines().limit(line + 1L).toList();
        refuseInvisible(lines, 0);
        String problem = wrong.getProblem();
        boolean unclosed = problem.matches(".*(end of stream|stream end|could not find expected).*");
        if (problem.contains("escape") || problem.contains("hexadecimal")) {
            problem = "invalid backslash escape in double quotes; use single quotes";
        } else if (line < lines.size() && lines.get(line).matches("\\s*\\t.*")) {
            problem = "this line is indented with a tab; use spaces";
        } else if (problem.contains("found undefined")) {
            problem = "undefined alias or tag; quote a value that starts with * or !";
        }
        return new MalformedException(
                unclosed ? wrong.getContextMark().map(Mark::getLine).orElse(line) : line, "invalid YAML: " + problem);
    }
}
