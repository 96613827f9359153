package io.gossamer.workloads.docker.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonParseException;
import io.gossamer.core.os.HeapTrimmer;
import io.gossamer.workloads.model.Fields;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.SocketException;
import java.net.URLEncoder;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The helper's main loop: it follows the engine's events, and inspects the containers that they concern. It loads no library but Gson, to stay small. */
public final class DockerHelper {
    private static final String USAGE = "Usage: gossamer docker-helper [DIRECTORY [SOCKET]]\n"
            + "Pass the state and logs of Docker's containers on to the daemon.\n"
            + "The defaults are " + HelperFiles.DEFAULT_DIRECTORY + " and " + HelperFiles.DEFAULT_SOCKET + ".";

    /** Without a filter, each health check would bring three events. Podman 4.3 selects {@code die} only as {@code died}. */
    private static final String EVENTS = """
            {"type":["container","network"],"event":["connect","disconnect","create","start","kill","oom","die","died","stop","restart","destroy","remove","pause","unpause","rename","update","health_status"]}""";

    /** Some changes, such as a start that fails, have no event. */
    private static final long LIST_NANOS = 30_000_000_000L;

    private static final long DROP_NANOS = 5_000_000_000L;
    private static final long RETRY_MILLIS = 2_000;

    private final Engine engine;
    private final HelperFiles files;
    private final ContainerTable table;
    private final Inspector inspector;
    private final LayerSizes sizes;
    private final LogRelay logs;
    private final HeapTrimmer heap = HeapTrimmer.ofHelper(System::nanoTime);
    /** An empty one only wakes the loop. */
    private final BlockingQueue<Fields> events = new ArrayBlockingQueue<>(256);

    private String problem = "";
    private boolean saveFailed;
    private long droppedNanos = System.nanoTime();

    DockerHelper(Engine engine, HelperFiles files) {
        this.engine = engine;
        this.files = files;
        table = new ContainerTable(files.state(), System.currentTimeMillis());
        inspector = new Inspector(engine, table);
        sizes = new LayerSizes(engine, files.directory().toFile(), () -> events.offer(Fields.NONE));
        logs = new LogRelay(engine, files.logs(), () -> events.offer(Fields.NONE));
    }

    public static void main(String[] arguments) throws InterruptedException {
        if (arguments.length > 2 || (arguments.length > 0 && arguments[0].startsWith("-"))) {
            warn(USAGE);
            System.exit(List.of("-h", "--help").contains(arguments[0]) ? 0 : 2);
        }
        HelperFiles files =
                new HelperFiles(Path.of(arguments.length > 0 ? arguments[0] : HelperFiles.DEFAULT_DIRECTORY));
        Engine engine = new Engine(Path.of(
                arguments.length > 1
                        ? arguments[1]
                        : System.getenv().getOrDefault(HelperFiles.SOCKET_VARIABLE, HelperFiles.DEFAULT_SOCKET)));
        try (FileOutputStream lock = new FileOutputStream(
                Files.createDirectories(files.logs()).resolveSibling("lock").toFile())) {
            if (lock.getChannel().tryLock() == null) {
                throw new IOException("another helper uses it");
            }
            new DockerHelper(engine, files).run();
        } catch (IOException e) {
            warn("Cannot write to " + files.directory() + ": " + e);
            System.exit(1);
        }
    }

    void run() throws InterruptedException {
        while (true) {
            try {
                follow();
            } catch (IOException | RuntimeException e) {
                String now = "cannot read " + engine.socket + ": " + reason(e);
                if (!now.equals(problem)) {
                    warn("The helper " + now + "; retrying every 2 s");
                }
                // Podman's containers do not depend on its API service.
                if (e instanceof SocketException && !engine.isPodman()) {
                    table.markEngineStopped();
                }
                problem = now;
                table.setProblem(problem, e instanceof Engine.Unreachable unreachable && unreachable.planned);
                saveProblem();
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    /** On a full disk the file grows stale, which the daemon reports, and the helper goes on once there is space. */
    private void saveProblem() {
        try {
            dropStoredLogs();
            table.save(System.currentTimeMillis());
            saveFailed = false;
        } catch (IOException e) {
            if (!saveFailed) {
                warn("Cannot write to " + files.directory() + ": " + reason(e) + "; retrying every 2 s");
            }
            saveFailed = true;
        }
    }

    /** Ends only with an exception. The engine repeats the recent events that were missed. */
    private void follow() throws IOException, InterruptedException {
        String since = table.eventCursor().isEmpty() ? "" : "&since=" + table.eventCursor();
        try (InputStream stream = engine.open("/events?filters=" + URLEncoder.encode(EVENTS, UTF_8) + since)) {
            AtomicBoolean ended = new AtomicBoolean();
            thread("events", () -> readEvents(stream, ended)).start();
            table.setPodman(engine.isPodman());
            list(true);
            problem = "";
            table.setProblem(problem, false);
            long listedNanos = System.nanoTime();
            while (!ended.get() || !events.isEmpty()) {
                // The daemon must know a container before it finds that one's log.
                table.save(System.currentTimeMillis());
                logs.update(table, System.currentTimeMillis());
                dropStoredLogs();
                heap.check();
                applyEvents();
                inspector.applyLateReplies();
                sizes.update(table);
                if (System.nanoTime() - listedNanos >= LIST_NANOS) {
                    listedNanos = System.nanoTime();
                    list(false);
                }
            }
        }
        throw new SocketException("the engine has stopped");
    }

    private void dropStoredLogs() throws IOException {
        if (System.nanoTime() - droppedNanos >= DROP_NANOS) {
            droppedNanos = System.nanoTime();
            Receipts.deleteStored(files);
            logs.finishOldSegments(table, System.currentTimeMillis());
        }
    }

    private void readEvents(InputStream stream, AtomicBoolean ended) {
        try {
            BufferedReader lines = new BufferedReader(new InputStreamReader(stream, UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                try {
                    events.put(Fields.parse(line));
                } catch (JsonParseException malformed) {
                    warn("Skipped an event that is not JSON");
                }
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (!(e instanceof ClosedChannelException)) {
                warn("The engine's events ended: " + e);
            }
        } finally {
            ended.set(true);
            events.offer(Fields.NONE);
        }
    }

    private void applyEvents() throws IOException, InterruptedException {
        Set<String> concerned = new LinkedHashSet<>();
        for (Fields event = events.poll(HelperFiles.HEARTBEAT_MILLIS, TimeUnit.MILLISECONDS);
                event != null;
                event = events.poll()) {
            if (event.text("Type").equals("network")) {
                String id = event.text("Actor", "Attributes", "container");
                if (table.get(id).has("name")) {
                    concerned.add(id);
                }
            } else if (event.has("Actor", "ID")) {
                try {
                    table.addEvent(event);
                    if (engine.isPodman()) {
                        table.addPodmanEvent(event);
                    }
                } catch (RuntimeException malformed) {
                    warn("Skipped an event of the container " + event.text("Actor", "ID") + ": " + malformed);
                }
                concerned.add(event.text("Actor", "ID"));
            }
        }
        for (String id : concerned) {
            inspector.inspect(id);
        }
    }

    private void list(boolean inspectAll) throws IOException, InterruptedException {
        long now = System.currentTimeMillis();
        Map<String, String> states = engine.list();
        // The engine lists the newest first, and sorting keeps that order among equals.
        List<String> ids = new ArrayList<>(states.keySet());
        ids.sort(Comparator.comparing(id -> "exited".equals(states.get(id))));
        Set<String> kept = Set.copyOf(ids.subList(0, Math.min(ids.size(), HelperFiles.CONTAINERS_MAX)));
        for (String id : kept) {
            Fields known = table.get(id);
            boolean settled = known.text("status").equals("running")
                    ? !known.text("health").equals("unhealthy")
                    : now - known.number("changedMillis") > HelperFiles.REMOVED_MILLIS;
            if (inspectAll
                    || !settled
                    || known.has("inspectProblem")
                    || !known.text("status").equals(states.get(id))) {
                inspector.inspect(id);
            }
        }
        for (String id : table.ids()) {
            if (!kept.contains(id)) {
                table.markRemoved(id, now);
            }
        }
        Receipts.deleteStored(files);
        table.expire(ids.size() - kept.size(), id -> LogSpool.bytes(files.logs().resolve(id)), now);
        LogRelay.trim(
                files.logs(),
                Set.copyOf(table.ids()),
                HelperFiles.BACKLOG_BYTES_MAX,
                (id, bytes) -> table.addLoss(id, bytes, now));
    }

    static Thread thread(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    static String reason(Throwable failure) {
        return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }

    static void warn(String message) {
        System.err.println(message);
    }
}
