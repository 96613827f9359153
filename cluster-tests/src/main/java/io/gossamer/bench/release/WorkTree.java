package io.gossamer.bench.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The git checkout that is measured. The files that a release run writes do not count as changes to it. */
record WorkTree(Path top) {
    static final String PAGES = "docs/reference/";
    /** Holds the last result of each part, so that a run can continue on another machine. */
    static final String RESULTS = "cluster-tests/figures/";

    private static final List<String> GENERATED =
            List.of(Headlines.FILE, PAGES + FiguresPage.FILE, PAGES + "scoreboard.md", RESULTS);
    private static final Pattern VERSION = Pattern.compile("<version>([^<]+)</version>");

    /** The project's version, which is the first in pom.xml. */
    String version() throws IOException {
        Matcher version = VERSION.matcher(Files.readString(top.resolve("pom.xml")));
        if (!version.find()) {
            throw new IOException("pom.xml has no version");
        }
        return version.group(1);
    }

    /** The full id of a commit, such as {@code HEAD}. */
    String commit(String name) throws IOException {
        return git(List.of("rev-parse", "--verify", "--end-of-options", name + "^{commit}"))
                .strip();
    }

    /** The full ids of a commit's ancestors, children before their parents. */
    List<String> ancestors(String commit) throws IOException {
        return git(List.of("rev-list", "--date-order", "--skip=1", commit, "--"))
                .lines()
                .toList();
    }

    boolean areEqual(Sources sources, String commit, String other) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("diff-tree", "-r", "--name-only", commit, other, "--", "."));
        sources.unrelated().forEach(pattern -> arguments.add(":(exclude,glob)" + pattern));
        return git(arguments).isEmpty();
    }

    Path page(String file) {
        return top.resolve(PAGES + file);
    }

    Path result(Part part) {
        return top.resolve(RESULTS + part.name() + ".json");
    }

    /** Modified and untracked files, as {@code git status --short} lists them. */
    List<String> changes() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("status", "--porcelain", "--untracked-files=all", "--", "."));
        GENERATED.forEach(file -> arguments.add(":(exclude)" + file));
        return git(arguments).lines().toList();
    }

    /** Whether the tracked files are still those of this commit. */
    boolean isStillAt(String commit) throws IOException {
        return commit("HEAD").equals(commit) && changes().stream().allMatch(line -> line.startsWith("??"));
    }

    private String git(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("git", "-C", top.toString()));
        command.addAll(arguments);
        Process git = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(git.getInputStream().readAllBytes(), UTF_8);
        if (git.onExit().join().exitValue() != 0) {
            throw new IOException("git " + String.join(" ", arguments) + " failed: " + output.strip());
        }
        return output;
    }
}
