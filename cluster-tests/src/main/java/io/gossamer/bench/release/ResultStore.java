package io.gossamer.bench.release;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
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
 * <p>A part without a result takes that of the nearest ancestor with the same {@link Sources} and command.
 */
record ResultStore(WorkTree tree, Path state, String commit, boolean isTrial) {
    private static final String RESULT = "result.json";
    private static final int COMMIT_DIGITS = 8;
    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    /** {@code runs} counts the attempts that produced figures from the same sources, of which this is the last. */
    record Stored(PartResult result, Path directory, int runs) {
        String shortCommit() {
            return result.commit().substring(0, COMMIT_DIGITS);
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

    void save(Path attempt, PartResult result) throws IOException {
        Path partial = Files.writeString(attempt.resolve(RESULT + ".tmp"), GSON.toJson(result) + "\n");
        Files.move(partial, attempt.resolve(RESULT), StandardCopyOption.ATOMIC_MOVE);
    }

    Optional<Stored> latest(Part part) throws IOException {
        List<Stored> valid = new ArrayList<>();
        latestOfCommit(part).ifPresent(valid::add);
        if (!isTrial && part.sources().isPresent()) {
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
        return valid.stream().findFirst().map(last -> new Stored(last.result(), last.directory(), runs));
    }

    private Optional<Stored> latestOfCommit(Part part) throws IOException {
        List<Path> complete = attempts(part).stream()
                .filter(attempt -> Files.exists(attempt.resolve(RESULT)))
                .toList();
        if (complete.isEmpty()) {
            return Optional.empty();
        }
        Path last = complete.get(complete.size() - 1);
        return Optional.of(new Stored(read(last.resolve(RESULT)), last, complete.size()));
    }

    private PartResult read(Path file) throws IOException {
        try {
            JsonElement json = JsonParser.parseString(Files.readString(file));
            boolean isWhole = json.isJsonObject()
                    && Stream.of(PartResult.class.getRecordComponents())
                            .allMatch(field -> json.getAsJsonObject().has(field.getName()));
            if (!isWhole) {
                throw new JsonParseException("fields are missing");
            }
            PartResult result = GSON.fromJson(json, PartResult.class);
            if (!result.commit().equals(commit)) {
                throw new Refusal(file + " was measured on commit " + result.commit() + ", not on " + commit
                        + ". Delete it, and run the part again.");
            }
            return result;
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
