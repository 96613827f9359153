package io.gossamer.workloads.docker.helper;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.workloads.model.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The content of the state file: each container's chosen fields, and what only its events tell, such as why it ended. For one thread. */
final class ContainerTable {
    /** SIGINT, SIGQUIT, SIGTERM, SIGWINCH and SIGRTMIN+3, with which images ask to be stopped. */
    private static final List<String> STOP_SIGNALS = List.of("2", "3", "15", "28", "37");

    /** Of a clean stop, SIGKILL and SIGTERM. */
    static final List<Long> STOP_CODES = List.of(0L, 137L, 143L);

    /** The engine takes the times of an exit and of its event separately. */
    private static final long SAME_EXIT_MILLIS = 2_000;

    private final Path file;
    private final JsonObject root;
    private final JsonObject containers;
    private boolean changed = true;

    ContainerTable(Path file, long nowMillis) {
        this.file = file;
        root = load(file);
        if (!root.has("containers")) {
            root.addProperty("version", HelperFiles.VERSION);
            root.addProperty("installedMillis", nowMillis);
            root.add("containers", new JsonObject());
        }
        containers = root.getAsJsonObject("containers");
    }

    private static JsonObject load(Path file) {
        try {
            return Files.exists(file)
                    ? JsonParser.parseString(Files.readString(file)).getAsJsonObject()
                    : new JsonObject();
        } catch (IOException | RuntimeException damaged) {
            DockerHelper.warn("Failed to read " + file + "; earlier exits are forgotten: " + damaged);
            return new JsonObject();
        }
    }

    /** What happened before this time is history: neither logs nor exits are passed on. */
    long installedMillis() {
        return new Fields(root).number("installedMillis");
    }

    /** The time of the latest event, in the engine's notation, or empty. */
    String eventCursor() {
        return new Fields(root).text("eventCursor");
    }

    List<String> ids() {
        return List.copyOf(containers.keySet());
    }

    Fields get(String id) {
        return new Fields(containers).at(id);
    }

    private JsonObject entry(String id) {
        changed = true;
        if (!containers.has(id)) {
            containers.add(id, new JsonObject());
        }
        return containers.getAsJsonObject(id);
    }

    /** A planned stop is {@code kill}, {@code die}, {@code stop}, and may end with the same exit code as an OOM kill. */
    void addEvent(Fields event) {
        long nanos = Long.parseLong(event.text("timeNano")) + 1;
        root.addProperty(
                "eventCursor",
                nanos / 1_000_000_000 + "."
                        + String.valueOf(1_000_000_000 + nanos % 1_000_000_000).substring(1));
        long millis = nanos / 1_000_000;
        JsonObject entry = entry(event.text("Actor", "ID"));
        Fields known = new Fields(entry);
        Fields details = event.at("Actor", "Attributes");
        switch (event.text("Action")) {
            case "start" -> entry.addProperty("runMillis", millis);
            case "kill" -> {
                if (STOP_SIGNALS.contains(details.text("signal"))) {
                    entry.addProperty("stopMillis", millis);
                }
            }
            case "oom" -> entry.addProperty("oomMillis", millis);
            case "die" -> {
                // Otherwise the inspection that follows finds the exit.
                if (details.text("exitCode").matches("-?\\d{1,10}")) {
                    setExit(
                            entry,
                            Long.parseLong(details.text("exitCode")),
                            known.number("runMillis"),
                            millis,
                            isStopping(known, millis));
                }
            }
            case "stop" -> entry.addProperty("exitPlanned", true);
            default -> {}
        }
        entry.addProperty("changedMillis", millis);
    }

    /** Podman names no signal, and reports {@code stop} and {@code restart} before the exit, if at all. Call it after {@link #addEvent}. */
    void addPodmanEvent(Fields event) {
        JsonObject entry = entry(event.text("Actor", "ID"));
        Fields known = new Fields(entry);
        String action = event.text("Action");
        if (action.equals("kill")) {
            entry.addProperty("killMillis", known.number("changedMillis"));
        } else if (List.of("stop", "restart").contains(action)
                && known.number("exitMillis") < known.number("runMillis")) {
            entry.addProperty("stopMillis", known.number("changedMillis"));
        }
    }

    private static boolean isStopping(Fields known, long atMillis) {
        return known.number("stopMillis") > Math.max(known.number("runMillis"), atMillis - HelperFiles.STOP_MILLIS_MAX);
    }

    private static void setExit(JsonObject entry, long code, long startedMillis, long endedMillis, boolean planned) {
        entry.addProperty("exitCode", code);
        entry.addProperty("exitMillis", endedMillis);
        entry.addProperty("ranMillis", startedMillis <= 0 ? 0 : Math.max(0, endedMillis - startedMillis));
        entry.addProperty("exitPlanned", planned);
    }

    void update(String id, Fields inspected) {
        JsonObject entry = entry(id);
        Fields known = new Fields(entry);
        ChosenFields.of(inspected).asMap().forEach(entry::add);
        entry.remove("removedMillis");
        entry.remove("inspectProblem");
        Fields state = inspected.at("State");
        if (state.isTrue("Running")) {
            entry.remove("endedWithEngine");
        }
        if (state.millis("FinishedAt") > known.number("exitMillis") + SAME_EXIT_MILLIS) {
            setExit(
                    entry,
                    state.number("ExitCode"),
                    state.millis("StartedAt"),
                    state.millis("FinishedAt"),
                    seemsPlanned(known, state));
            if (known.text("status").equals("exited")
                    && state.isTrue("OOMKilled")
                    && state.number("ExitCode") != 0
                    && !known.has("oomMillis")) {
                entry.addProperty("oomMillis", state.millis("FinishedAt"));
            }
        }
        if (!known.has("runMillis")) {
            entry.addProperty("runMillis", known.number("startedMillis"));
        }
        if (state.has("StoppedByUser")) {
            addPodmanState(entry, state);
        }
    }

    /** Podman has no event for an OOM kill, and often none for a stop. See {@link PodmanState}. */
    private static void addPodmanState(JsonObject entry, Fields state) {
        Fields known = new Fields(entry);
        if (state.isTrue("Stopping")) {
            entry.addProperty("stopMillis", Math.max(known.number("changedMillis"), System.currentTimeMillis()));
            return;
        }
        // Any signal from `podman kill` counts as the user's stop, even one that only reloads.
        boolean signalled = known.number("killMillis") > known.number("runMillis");
        boolean killed = signalled
                && (known.number("exitMillis") - known.number("killMillis") < SAME_EXIT_MILLIS
                        ? state.number("ExitCode") == 137
                        : !STOP_CODES.contains(state.number("ExitCode")) || state.isTrue("OOMKilled"));
        if (state.isTrue("StoppedByUser") && !killed) {
            entry.addProperty("exitPlanned", true);
        } else if (state.isTrue("OOMKilled") && state.number("ExitCode") != 0) {
            entry.addProperty("oomMillis", known.number("exitMillis"));
        }
    }

    /** Judges an exit whose events were missed. The engine would have restarted a crashed container that has such a policy. */
    private boolean seemsPlanned(Fields known, Fields state) {
        return !state.isTrue("Restarting")
                && (state.isTrue("Running")
                        || state.millis("FinishedAt") < installedMillis()
                        || isStopping(known, state.millis("FinishedAt"))
                        || isAlwaysRestarted(known)
                        || (STOP_CODES.contains(state.number("ExitCode")) && !state.isTrue("OOMKilled")));
    }

    void markRemoved(String id, long nowMillis) {
        if (!get(id).has("name")) {
            changed |= containers.remove(id) != null;
        } else if (!get(id).has("removedMillis")) {
            entry(id).addProperty("removedMillis", nowMillis);
        }
    }

    /** Notes that a part of its log was deleted before the daemon had stored it. */
    void addLoss(String id, long bytes, long nowMillis) {
        entry(id).addProperty("lostBytes", get(id).number("lostBytes") + bytes);
        entry(id).addProperty("lostMillis", nowMillis);
    }

    /** Says why its fields are out of date, until the next {@link #update}. */
    void setInspectProblem(String id, String problem) {
        entry(id).addProperty("inspectProblem", problem);
    }

    /** @param sizes by id; the others are unknown */
    void setLayerBytes(Map<String, Long> sizes) {
        for (String id : containers.keySet()) {
            long bytes = sizes.getOrDefault(id, 0L);
            if (bytes != get(id).number("layerBytes")) {
                entry(id).addProperty("layerBytes", bytes);
            }
        }
    }

    /** @param problem why its log cannot be passed on, or empty */
    void setLogProblem(String id, String problem) {
        if (!get(id).text("logProblem").equals(problem)) {
            entry(id).addProperty("logProblem", problem);
        }
    }

    /**
     * @param problem why the engine cannot be read, or empty
     * @param planned whether it was stopped on purpose
     */
    void setProblem(String problem, boolean planned) {
        Fields known = new Fields(root);
        changed |= !known.text("problem").equals(problem) || known.isTrue("engineStopped") != planned;
        root.addProperty("problem", problem);
        root.addProperty("engineStopped", planned);
    }

    void setPodman(boolean podman) {
        changed |= new Fields(root).isTrue("podman") != podman;
        root.addProperty("podman", podman);
    }

    /** The engine closes its socket before it stops the containers. Those without a restart policy will not come back with it. */
    void markEngineStopped() {
        for (String id : ids()) {
            Fields known = get(id);
            if (known.text("status").equals("running") && !known.has("endedWithEngine") && !isAlwaysRestarted(known)) {
                entry(id).addProperty("endedWithEngine", true);
            }
        }
    }

    private static boolean isAlwaysRestarted(Fields known) {
        return List.of("always", "unless-stopped").contains(known.text("restartPolicy"));
    }

    /**
     * Forgets removed containers. One whose log is unread stays, unless the table is too full even without the others.
     *
     * @param leftOut how many of the engine's containers exceed the limit
     * @param unreadBytes by id
     */
    void expire(int leftOut, ToLongFunction<String> unreadBytes, long nowMillis) {
        changed |= new Fields(root).number("leftOut") != leftOut;
        root.addProperty("leftOut", leftOut);
        Map<String, Long> unread = new LinkedHashMap<>();
        for (String id : ids()) {
            if (get(id).has("removedMillis")
                    && (isOverfull() || nowMillis - get(id).number("removedMillis") > HelperFiles.REMOVED_MILLIS)) {
                long bytes = unreadBytes.applyAsLong(id);
                if (bytes > 0) {
                    unread.put(id, bytes);
                } else {
                    forget(id, 0, nowMillis);
                }
            }
        }
        unread.forEach((id, bytes) -> {
            if (isOverfull()) {
                forget(id, bytes, nowMillis);
            }
        });
    }

    private boolean isOverfull() {
        return containers.size() > HelperFiles.CONTAINERS_MAX;
    }

    /** The losses of forgotten containers are added up, so that they are still reported. */
    private void forget(String id, long unreadBytes, long nowMillis) {
        long lost = get(id).number("lostBytes") + unreadBytes;
        if (lost > 0) {
            Fields before = new Fields(root).at("forgotten");
            JsonObject sum = new JsonObject();
            sum.addProperty("name", "removed containers");
            sum.addProperty("lostBytes", before.number("lostBytes") + lost);
            sum.addProperty(
                    "lostMillis",
                    Math.max(before.number("lostMillis"), unreadBytes > 0 ? nowMillis : get(id).number("lostMillis")));
            root.add("forgotten", sum);
        }
        containers.remove(id);
        changed = true;
    }

    /** Replaces the file, or only renews its time if nothing has changed. */
    void save(long nowMillis) throws IOException {
        if (changed || !Files.exists(file)) {
            StateFile.write(file, root.toString());
            changed = false;
        } else {
            Files.setLastModifiedTime(file, FileTime.fromMillis(nowMillis));
        }
    }
}
