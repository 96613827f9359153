package io.gossamer.diagnosis.source;

import io.gossamer.services.requests.AccessLogs;
import io.gossamer.storage.trace.Attributes;
import java.util.concurrent.ConcurrentHashMap;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import java.util.List;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.topology.Observation;
import io.gossamer.storage.trace.Origin;
import java.util.Set;
import io.gossamer.topology.Source;
/** Observes whose logs have been read, so that a missing error message is not taken for health. Thread-safe. */
public final class LogPresenceSource implements Source {
private static final int PROGRAMS_MAX = 500;

private final String node;
private final Set<String> programs = ConcurrentHashMap.newKeySet();

public LogPresenceSource(String node) { this.node = node; }

public void add(List<LogEntry> entries) {
Origin previous = null;
for (LogEntry entry : entries) {
if (!entry.origin().equals(previous)) {
previous = entry.origin();
if (programs.size() >= PROGRAMS_MAX) { programs.clear(); }
String program = Attributes.text(previous.resource().getAttributesList(), AccessLogs.PROGRAM);
programs.add(program.isEmpty() ? entry.service() : program);
}
}
}

@Override
public void observe(Inquiry inquiry, Facts facts) {
programs.forEach(name -> facts.add(Observation.of(Entity.instance(node, name), Observation.Kind.LOGS, 0, inquiry.nowMillis())));
}
}
