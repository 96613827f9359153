package io.gossamer.logs.follow;

import io.gossamer.logs.format.LogAttributes;
import io.gossamer.proto.BlindSpot;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Says for each server which of its logs are read, what is missing, and the one step that would fix it. Thread-safe. */
final class LogCoverage {
    private static final int LISTED_MAX = 16;
    private static final int PROGRAMS_MAX = 1_024;
    /** By the names of the servers that can write an access log. */
    private static final Map<String, String> ACCESS_LOG_STEPS = Map.of(
            "nginx", "Turn on access_log, or give its path and log_format in host.logs.files.",
            "Apache", "Add a CustomLog in the combined format, or give its path in host.logs.files.",
            "HAProxy", "Set `log global` and `option httplog`.",
            "Traefik", "Start it with --accesslog.",
            "Caddy", "Add the log directive to its sites.");

    private static final Map<String, String> DURATION_STEPS = Map.of(
            "nginx", "Add $request_time to the end of its log_format.",
            "Apache", "Add %{ms}Tms to the end of its LogFormat.");

    /** What has arrived from one program since the daemon started. */
    private static final class Seen {
        final Set<String> channels = new TreeSet<>();
        boolean requests;
        boolean durations;
    }

    private final Map<String, Seen> seen = new HashMap<>();
    private Map<String, List<String>> paths = Map.of();
    private List<LogFiles.Failure> failures = List.of();
    private boolean followsJournal;

    synchronized void setSources(
            Map<String, List<String>> pathsByProgram, List<LogFiles.Failure> unreadable, boolean journal) {
        paths = pathsByProgram;
        failures = unreadable;
        followsJournal = journal;
    }

    /** @param channel "journal" or "syslog", for the entries that are not from a file */
    synchronized void observe(List<LogEntry> entries, String channel) {
        for (LogEntry entry : entries) {
            List<KeyValue> resource = entry.origin().resource().getAttributesList();
            String program = Attributes.text(resource, LogAttributes.PROGRAM);
            if (program.isEmpty() || (seen.size() >= PROGRAMS_MAX && !seen.containsKey(program))) {
                continue;
            }
            Seen of = seen.computeIfAbsent(program, name -> new Seen());
            if (of.channels.size() < LISTED_MAX) {
                String file = Attributes.text(resource, LogAttributes.FILE);
                of.channels.add(file.isEmpty() ? channel : file);
            }
            if (!of.durations && LogAttributes.isRequest(entry.log().getAttributesList())) {
                of.requests = true;
                of.durations = Attributes.find(entry.log().getAttributesList(), LogAttributes.DURATION_SECONDS) != null;
            }
        }
    }

    synchronized HostPrograms addTo(HostPrograms host, boolean discover) {
        HostPrograms.Builder reply = host.toBuilder();
        for (Program.Builder program : reply.getProgramsBuilderList()) {
            Seen of = seen.getOrDefault(program.getName(), new Seen());
            Set<String> logs = new TreeSet<>(paths.getOrDefault(program.getName(), List.of()));
            boolean hasOwnFiles = !logs.isEmpty();
            of.channels.stream()
                    .filter(channel -> !hasOwnFiles || !channel.startsWith("/"))
                    .forEach(logs::add);
            if (followsJournal && !program.getUnit().isEmpty()) {
                logs.add("journal");
            }
            program.addAllLogs(logs.stream().limit(LISTED_MAX).toList());
            if (!program.getState().equals("running")
                    && !program.getWatch().equals("ignored")
                    && !program.getCommand().isEmpty()
                    && !program.getName().equals("gossamer")
                    && (discover || of.requests)) {
                blindSpot(program, of).ifPresent(program::addBlindSpots);
            }
        }
        if (!followsJournal && Journal.obstacle().equals(Optional.of(Journal.DENIED))) {
            reply.addNotes(Journal.DENIED);
        }
        if (!discover) {
            reply.addNotes(
                    "The log files of these programs are not followed unless they are listed. Set host.logs.discover: true and reload.");
        }
        return reply.build();
    }

    private Optional<BlindSpot> blindSpot(Program.Builder program, Seen of) {
        String name = program.getName();
        Optional<BlindSpot> unreadable = failures.stream()
                .filter(failure -> failure.source().service().equals(name))
                .map(LogFiles.Failure::description)
                .findFirst();
        if (unreadable.isPresent()) {
            return unreadable;
        }
        if (program.getLogsCount() == 0) {
            return Optional.of(
                    !program.getUnit().isEmpty() && Journal.obstacle().equals(Optional.of(Journal.DENIED))
                            ? spot(
                                    "unreadable",
                                    "Cannot read its entries in the journal.",
                                    "Add the daemon's user to the group systemd-journal.")
                            : spot(
                                    "no_log",
                                    "No log was found.",
                                    "Add {path: FILE, service: " + name + "} to host.logs.files."));
        }
        if (!program.getService().isEmpty() || of.durations) {
            return Optional.empty(); // spans or the log say all about its requests
        }
        if (of.requests) {
            return Optional.of(spot(
                    "no_durations",
                    "Its access log has no durations, so slow requests go unnoticed.",
                    DURATION_STEPS.getOrDefault(name, "End each line with the duration and its unit, such as 12ms.")));
        }
        return Optional.ofNullable(ACCESS_LOG_STEPS.get(name))
                .filter(step -> program.getState().equals("established"))
                .map(step -> spot("no_requests", "No request has appeared in its logs.", step));
    }

    static BlindSpot cannotRead(Path path, Exception cause) {
        String problem = "Cannot read the logs in " + Escape.line(FileNames.text(path));
        if (!(cause instanceof AccessDeniedException)) {
            return spot(
                    "unreadable",
                    problem + ": " + Escape.line(String.valueOf(cause.getMessage())) + ".",
                    cause instanceof LogOpener.OwnFileException
                            ? "Remove the link, or move the log."
                            : "Check host.logs.files.");
        }
        String grant = "Grant the daemon's user read access.";
        try {
            PosixFileAttributes file = Files.readAttributes(path, PosixFileAttributes.class);
            return file.permissions().contains(PosixFilePermission.GROUP_READ)
                            && !file.group().getName().equals("root")
                    ? spot(
                            "unreadable",
                            problem + ".",
                            "Add the daemon's user to the group " + file.group().getName() + ".")
                    : spot("unreadable", problem + ": only " + file.owner().getName() + " may.", grant);
        } catch (IOException hidden) {
            return spot("unreadable", problem + ".", grant);
        }
    }

    private static BlindSpot spot(String kind, String problem, String fix) {
        return BlindSpot.newBuilder()
                .setKind(kind)
                .setProblem(problem)
                .setFix(fix)
                .build();
    }
}
