package io.gossamer.bench.release;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The results of one commit, in {@code STATE/COMMIT/PART/N}. Every attempt at a part gets the next number N and keeps its raw output.
 * Only one that produced figures has a {@code result.json}, and the last of those counts. Trials are in {@code STATE/COMMIT-trial}.
 *
 * <p>A part without a result takes that of the nearest ancestor with the same {@link Sources} and command. The checkout keeps each part's last
 * result, whatever has changed since.
 */
record ResultStore(WorkTree tree, Path state, String commit, boolean isTrial) {
    private static final String RESULT = "result.json";
    private static final String RUNS = "runs";
    private static final int COMMIT_DIGITS = 8;
    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    /** {@code runs} counts the attempts that produced figures from the same sources, of which this is the last. */
    record Stored(PartResult result, int runs) {
        String shortCommit() {
            return result.commit().substring(0, COMMIT_DIGITS);
        }

        static List<JsonObject> figuresOf(List<Stored> results) {
            return results.stream().map(stored -> stored.result().figures()).toList();
        }
    }

    String shortCommit() {
        return commit.substring(0, COMMIT_DIGITS);
    }

    Path directory() {
        return state.resolve(isTrial ? commit + "-trial" : commit);
    }

    Path newAttempt(Part part) throws IOException {
        int last = attempts(part).stream().mapToInt(ResultStore::number).max().orElse(0);
        return Files.createDirectories(directory().resolve(part.name()).resolve(String.valueOf(last + 1)));
    }

    void save(Part part, Path attempt, PartResult result) throws IOException {
        Path partial = Files.writeString(attempt.resolve(RESULT + ".tmp"), GSON.toJson(result) + "\n");
        Files.move(partial, attempt.resolve(RESULT), StandardCopyOption.ATOMIC_MOVE);
        if (isTrial) {
            return;
        }
        JsonObject kept = GSON.toJsonTree(result).getAsJsonObject();
        kept.addProperty(RUNS, latest(part).orElseThrow().runs());
        Files.createDirectories(tree.result(part).getParent());
        Files.writeString(tree.result(part), GSON.toJson(kept) + "\n");
        if (part.page().isPresent()) {
            Files.writeString(
                    tree.page(part.page().get()),
                    Files.readString(attempt.resolve(part.page().get()))
                            + (part.sources().isPresent() ? "\nThis ran at commit `" + shortCommit() + "`.\n" : ""));
        }
    }

    /** The results of a part's pieces once each has one. Until then, the result of a run in one piece, if there is one. */
    List<Stored> published(Part part) throws IOException {
        List<Part> pieces = part.split();
        List<Stored> results = new ArrayList<>();
        for (Part piece : pieces) {
            latestOrKept(piece).ifPresent(results::add);
        }
        return results.size() == pieces.size()
                ? List.copyOf(results)
                : latestOrKept(part).stream().toList();
    }

    /** The result for this commit's sources, or else the last one that the checkout has. */
    Optional<Stored> latestOrKept(Part part) throws IOException {
        Optional<Stored> latest = latest(part);
        Path file = tree.result(part);
        if (latest.isPresent() || isTrial || !Files.exists(file)) {
            return latest;
        }
        JsonObject kept = parse(file);
        return Optional.of(new Stored(
                GSON.fromJson(kept, PartResult.class),
                kept.has(RUNS) ? kept.get(RUNS).getAsInt() : 1));
    }

    Optional<Stored> latest(Part part) throws IOException {
        List<Stored> valid = new ArrayList<>();
        latestOfCommit(part).ifPresent(valid::add);
        if (!isTrial && part.sources().isPresent() && Files.isDirectory(state)) {
            for (String ancestor : tree.ancestors(commit)) {
                ResultStore earlier = new ResultStore(tree, state, ancestor, false);
                if (!earlier.attempts(part).isEmpty()
                        && tree.areEqual(part.sources().get(), ancestor, commit)) {
                    earlier.latestOfCommit(part)
                            .filter(stored -> stored.result().command().equals(part.command()))
                            .ifPresent(valid::add);
                }
            }
        }
        int runs = valid.stream().mapToInt(Stored::runs).sum();
        return valid.stream().findFirst().map(last -> new Stored(last.result(), runs));
    }

    private Optional<Stored> latestOfCommit(Part part) throws IOException {
        List<Path> complete = attempts(part).stream()
                .filter(attempt -> Files.exists(attempt.resolve(RESULT)))
                .toList();
        if (complete.isEmpty()) {
            return Optional.empty();
        }
        Path last = complete.get(complete.size() - 1);
        return Optional.of(new Stored(read(last.resolve(RESULT)), complete.size()));
    }

    private PartResult read(Path file) throws IOException {
        PartResult result = GSON.fromJson(parse(file), PartResult.class);
        if (!result.commit().equals(commit)) {
            throw new Refusal(file + " was measured on commit " + result.commit() + ", not on " + commit
                    + ". Delete it, and run the part again.");
        }
        return result;
    }

    private static JsonObject parse(Path file) throws IOException {
        try {
            JsonElement json = JsonParser.parseString(Files.readString(file));
            boolean isWhole = json.isJsonObject()
                    && Stream.of(PartResult.class.getRecordComponents())
                            .allMatch(field -> json.getAsJsonObject().has(field.getName()));
            if (!isWhole) {
                throw new JsonParseException("fields are missing");
            }
            return json.getAsJsonObject();
        } catch (JsonParseException damaged) {
            throw new IOException(file + " is damaged. Delete it, and run the part again.", damaged);
        }
    }

    private List<Path> attempts(Part part) throws IOException {
        Path parent = directory().resolve(part.name());
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.filter(entry -> entry.getFileName().toString().matches("\\d{1,9}"))
                    .sorted(Comparator.comparingInt(ResultStore::number))
                    .toList();
        }
    }

    private static int number(Path attempt) {
        return Integer.parseInt(attempt.getFileName().toString());
    }
}
