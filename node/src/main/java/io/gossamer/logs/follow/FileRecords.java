package io.gossamer.logs.follow;

import io.gossamer.inventory.Pods;
import io.gossamer.services.requests.AccessLogs;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.telemetry.ingest.SkewedLogs;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the entries of one file into records with their service, host and program. For one thread. */
final class FileRecords {
    /** {@code POD_NAMESPACE_CONTAINER-ID.log}, as in /var/log/containers. */
    private static final Pattern OF_KUBERNETES = Pattern.compile("[^_]+_[^_]+_(.+)-[0-9a-f]{64}\\.log");

    final FileSource source;
    final EntrySplitter splitter;
    /** Empty if it is unknown. */
    final String program;

    private final String path;
    private final String node;
    private final String service;
    private final ProgramLogs programs;
    final Origin origin;

    /** Empty unless a container writes the file. */
    private final Optional<Pods.LogWriter> container;

    private final List<KeyValue> attributes = new ArrayList<>();

    FileRecords(FileSource source, String path, String node, ZoneId hostZone, ProgramLogs programs) {
        this.source = source;
        this.path = path;
        this.node = node;
        this.programs = programs;
        splitter = source.splitter(hostZone);
        container = programs.pods.writerOf(path);
        container.ifPresent(writer -> attributes.addAll(writer.attributes()));
        if (Attributes.find(attributes, LogAttributes.FILE) == null) {
            attributes.add(0, Attributes.of(LogAttributes.FILE, path));
        }
        String site = source.isDiscovered() ? AccessLogs.siteOf(path) : "";
        String given = site.isEmpty() ? source.service() : site;
        service = !given.isEmpty()
                ? given
                : container.map(Pods.LogWriter::service).orElseGet(() -> serviceOf(path));
        program = findProgram();
        origin = origin(node, program);
    }

    private String findProgram() {
        if (container.isPresent()) {
            return container.get().program();
        }
        return source.isDiscovered() ? source.service() : programs.ofFile(path, service);
    }

    private Origin origin(String host, String writer) {
        return Origins.of(service, host, writer, attributes.toArray(KeyValue[]::new));
    }

    static String serviceOf(String path) {
        String[] parts = path.split("/", -1);
        String name = parts[parts.length - 1];
        Matcher container = OF_KUBERNETES.matcher(name);
        if (container.matches()) {
            return container.group(1);
        }
        return path.startsWith("/var/log/") && parts.length == 5 ? parts[3] : name.replaceFirst("(?<=.)\\..*", "");
    }

    boolean isCurrent(FileSource wanted) {
        return source.equals(wanted) && program.equals(findProgram()) && container.equals(programs.pods.writerOf(path));
    }

    /** Adds the record of an entry. Each should be observed a nanosecond after the one before, so that equal lines stay distinct and in order. */
    void addTo(List<LogEntry> entries, LogRecord.Builder log, long observedNanos, boolean fresh) {
        log.setObservedTimeUnixNano(observedNanos);
        if (fresh) {
            SkewedLogs.markIfSkewed(log);
        }
        LogRecord record = log.build();
        String tag = Attributes.text(record.getAttributesList(), LogAttributes.SYSLOG_IDENTIFIER);
        if (tag.isEmpty()) {
            entries.add(new LogEntry(origin, record));
        } else if (!source.isDiscovered() || !programs.journalHasRequestsOf(program)) {
            // Otherwise rsyslog has copied the line from the journal, and the request would count twice.
            entries.add(ofSyslogLine(log, tag));
        }
    }

    private LogEntry ofSyslogLine(LogRecord.Builder log, String tag) {
        String host = Attributes.text(log.getAttributesList(), LogAttributes.SYSLOG_HOST);
        if (!host.isEmpty() && !host.equals(node) && !Origins.isThisHost(host) && !source.isDiscovered()) {
            return new LogEntry(origin(host, ""), log.build());
        }
        int index = log.getAttributesList().indexOf(Attributes.of(LogAttributes.SYSLOG_HOST, host));
        if (index >= 0) {
            log.removeAttributes(index);
        }
        return new LogEntry(program.isEmpty() ? origin(node, programs.named(tag)) : origin, log.build());
    }
}
