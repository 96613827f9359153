package io.gossamer.logs.follow;

import io.gossamer.inventory.Phrases;
import io.gossamer.proto.BlindSpot;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.text.Escape;
import io.gossamer.topology.Product;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Says for each server which of its logs are read, what is missing, and the one step that would fix it. Thread-safe. */
final class LogCoverage {
    private static final int LISTED_MAX = 16;
    private static final int UNREADABLE_LISTED_MAX = 4;
    private static final int FILES_MAX = 512;
    private static final int PROGRAMS_MAX = 1_024;

    /** What has arrived in one file, or by the journal or syslog, since the daemon started. */
    private static final class Seen {
        boolean requests;
        boolean durations;
    }

    /** By program, and by file or channel. */
    private final Map<String, Map<String, Seen>> seen = new HashMap<>();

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
            Map<String, Seen> channels = seen.computeIfAbsent(program, name -> new TreeMap<>());
            if (channels.size() > FILES_MAX) {
                channels.clear();
            }
            String file = Attributes.text(resource, LogAttributes.FILE);
            Seen of = channels.computeIfAbsent(file.isEmpty() ? channel : file, first -> new Seen());
            if (!of.durations && LogAttributes.isRequest(entry.log().getAttributesList())) {
                of.requests = true;
                of.durations = Attributes.find(entry.log().getAttributesList(), LogAttributes.DURATION_SECONDS) != null;
            }
        }
    }

    synchronized HostPrograms addTo(HostPrograms host, boolean discover) {
        HostPrograms.Builder reply = host.toBuilder();
        for (Program.Builder program : reply.getProgramsBuilderList()) {
            Map<String, Seen> channels = seen.getOrDefault(program.getName(), Map.of());
            Set<String> logs = new TreeSet<>(paths.getOrDefault(program.getName(), List.of()));
            boolean hasOwnFiles = !logs.isEmpty();
            channels.keySet().stream()
                    .filter(channel -> !hasOwnFiles || !channel.startsWith("/"))
                    .forEach(logs::add);
            if (followsJournal && !program.getUnit().isEmpty()) {
                logs.add("journal");
            }
            program.addAllLogs(logs.stream().limit(LISTED_MAX).toList());
            if (channels.values().stream().anyMatch(each -> each.requests)) {
                program.setLogsRequests(true);
            }
            if (!program.getState().equals("running")
                    && !program.getWatch().equals("ignored")
                    && !program.getCommand().isEmpty()
                    && !program.getName().equals("gossamer")
                    && (discover || program.getLogsRequests())) {
                List<BlindSpot> spots =
                        ofFiles(program.getName(), !program.getService().isEmpty());
                program.addAllBlindSpots(
                        spots.isEmpty() ? missingLog(program, channels).stream().toList() : spots);
            }
        }
        addUnlisted(reply);
        if (!followsJournal && Journal.obstacle().equals(Optional.of(Journal.DENIED))) {
            reply.addNotes(Journal.DENIED);
        }
        if (!discover) {
            reply.addNotes(
                    "The log files of these programs are not followed unless they are listed. Set host.logs.discover: true and reload.");
        }
        return reply.build();
    }

    /** A server is not listed as one if the owner of its socket is unknown. */
    private void addUnlisted(HostPrograms.Builder reply) {
        Set<String> names = new TreeSet<>(paths.keySet());
        failures.forEach(failure -> names.add(failure.source().service()));
        reply.getProgramsList().stream()
                .filter(program -> !program.getState().equals("running"))
                .forEach(program -> names.remove(program.getName()));
        names.stream()
                .filter(name -> Product.ofProgram(name).isPresent())
                .flatMap(name -> ofFiles(name, false).stream()
                        .map(spot -> name + ": " + spot.getProblem() + " " + spot.getFix()))
                .limit(LISTED_MAX)
                .forEach(reply::addNotes);
    }

    /** @param traced whether spans say all about the program's requests */
    private List<BlindSpot> ofFiles(String name, boolean traced) {
        List<BlindSpot> spots = new ArrayList<>();
        Map<String, List<BlindSpot>> byFix = new LinkedHashMap<>();
        failures.stream()
                .filter(failure -> failure.source().service().equals(name))
                .map(LogFiles.Failure::description)
                .distinct()
                // Access logs come first, because their sites are unwatched.
                .sorted(Comparator.comparing(
                                (BlindSpot spot) -> !spot.getProblem().contains("access"))
                        .thenComparing(BlindSpot::getProblem))
                .forEach(spot -> byFix.computeIfAbsent(spot.getFix(), first -> new ArrayList<>())
                        .add(spot));
        byFix.values().stream()
                .limit(UNREADABLE_LISTED_MAX)
                .map(LogCoverage::merged)
                .forEach(spots::add);
        Map<String, Seen> channels = traced ? Map.of() : seen.getOrDefault(name, Map.of());
        List<String> unknown = new ArrayList<>();
        List<String> untimed = new ArrayList<>();
        channels.forEach((channel, of) -> {
            if (of.requests && !of.durations) {
                untimed.add(channel);
            } else if (!of.requests && channel.indexOf("access", channel.lastIndexOf('/')) >= 0) {
                unknown.add(channel);
            }
        });
        if (!unknown.isEmpty()) {
            spots.add(spot(
                    "no_requests",
                    "No request is recognised in " + listed(unknown) + ".",
                    "Give the path and its format in host.logs.files, and do not compress it."));
        }
        if (!untimed.isEmpty()) {
            String which = channels.values().stream().anyMatch(each -> each.durations)
                    ? "There are no durations in " + listed(untimed)
                    : "Its access log has no durations";
            spots.add(spot(
                    "no_durations",
                    which + ", so slow requests go unnoticed.",
                    Product.listedAs(name)
                            .flatMap(Product::durationFix)
                            .orElse("End each line with the duration and its unit, such as 12ms.")));
        }
        return spots;
    }

    private static BlindSpot merged(List<BlindSpot> withOneFix) {
        BlindSpot first = withOneFix.get(0);
        return withOneFix.size() == 1
                ? first
                : first.toBuilder()
                        .setProblem(first.getProblem() + " The same step helps with "
                                + Phrases.count(withOneFix.size() - 1, "more log") + ".")
                        .build();
    }

    private static String listed(List<String> files) {
        int shown = Math.min(5, files.size());
        return Escape.line(String.join(", ", files.subList(0, shown)))
                + (files.size() > shown ? " and " + (files.size() - shown) + " more" : "");
    }

    private static Optional<BlindSpot> missingLog(Program.Builder program, Map<String, Seen> channels) {
        String name = program.getName();
        if (program.getLogsCount() == 0) {
            return Optional.of(
                    !program.getUnit().isEmpty() && Journal.obstacle().equals(Optional.of(Journal.DENIED))
                            ? spot(
                                    "unreadable",
                                    "Cannot read its entries in the journal.",
                                    "Add the daemon's user to the group systemd-journal, and restart the daemon.")
                            : spot(
                                    "no_log",
                                    "No log was found.",
                                    "Add {path: FILE, service: " + name + "} to host.logs.files."));
        }
        if (!program.getService().isEmpty() || channels.values().stream().anyMatch(each -> each.requests)) {
            return Optional.empty();
        }
        return Product.listedAs(name)
                .flatMap(Product::accessLogFix)
                .filter(step -> program.getState().equals("established"))
                .map(step -> spot("no_requests", "No request has appeared in its logs.", step));
    }

    /** @param lacksHelper whether the log helper might read it, and is not set up */
    static BlindSpot cannotRead(Path path, String pattern, Exception cause, boolean lacksHelper) {
        String problem = "Cannot read the logs in " + Escape.line(FileNames.text(path));
        if (!(cause instanceof AccessDeniedException)) {
            return spot(
                    "unreadable",
                    problem + ": " + Escape.line(String.valueOf(cause.getMessage())) + ".",
                    cause instanceof LogOpener.OwnFileException
                            ? "Remove the link, or move the log."
                            : cause instanceof ClosedLogs.HelperException ofHelper
                                    ? ofHelper.remedy
                                    : "Check host.logs.files.");
        }
        return spot(
                "unreadable",
                problem + ".",
                lacksHelper ? "Run: sudo gossamer init --add-log-helper" : LogAccess.OF_DAEMON.remedy(path, pattern));
    }

    private static BlindSpot spot(String kind, String problem, String fix) {
        return BlindSpot.newBuilder()
                .setKind(kind)
                .setProblem(problem)
                .setFix(fix)
                .build();
    }
}
