package io.gossamer.diagnosis.source;

import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Source;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Observes from routine log lines whose logs are read at all, and which servers have reloaded their code or settings. Not thread-safe. */
final class LogNotices implements Source {
    private static final int PROGRAMS_MAX = 500;
    private static final int RELOADS_MAX = 8;
    private static final int LINE_LENGTH_MAX = 250;

    /** How Gunicorn, nginx, PHP-FPM, Apache, PostgreSQL, Puma, uWSGI and Unicorn begin to say so. */
    private static final List<String> RELOADS = List.of(
            "Handling signal: hup",
            "signal 1 (SIGHUP) received",
            "Reloading in progress",
            "SIGUSR1 received.  Doing graceful restart",
            "received SIGHUP, reloading",
            "Starting phased worker restart",
            "gracefully killing workers",
            "reloading config_file");

    /** What may come before those words: punctuation, a process id or Apache's message code. A path may not. */
    private static final Pattern PREFIX = Pattern.compile("[\\[\\]\\d .*-]*|AH\\d+: ");

    private final String node;
    private final UnaryOperator<String> withoutHeader;

    /** By program, the times of its latest reloads. */
    private final Map<String, Deque<Long>> programs = new LinkedHashMap<>(16, 0.75f, true);

    LogNotices(String node, UnaryOperator<String> withoutHeader) {
        this.node = node;
        this.withoutHeader = withoutHeader;
    }

    void addProgram(String program) {
        programs.computeIfAbsent(program, first -> new ArrayDeque<>(0));
        if (programs.size() > PROGRAMS_MAX) {
            programs.remove(programs.keySet().iterator().next());
        }
    }

    void addLine(String program, String line, long atMillis) {
        Deque<Long> reloads = line.length() <= LINE_LENGTH_MAX && isReload(line) ? programs.get(program) : null;
        if (reloads != null) {
            reloads.addFirst(atMillis);
            if (reloads.size() > RELOADS_MAX) {
                reloads.removeLast();
            }
        }
    }

    private boolean isReload(String line) {
        for (String words : RELOADS) {
            if (line.contains(words)) {
                String message = withoutHeader.apply(line);
                return message.contains(words)
                        && PREFIX.matcher(message.substring(0, message.indexOf(words)))
                                .matches();
            }
        }
        return false;
    }

    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        programs.forEach((name, reloads) -> {
            Entity instance = Entity.instance(node, name);
            facts.add(Observation.of(instance, Observation.Kind.LOGS, 0, inquiry.nowMillis()));
            reloads.stream()
                    .filter(at -> inquiry.nowMillis() - at < Duration.ofDays(1).toMillis())
                    .forEach(at -> facts.add(Observation.of(instance, Observation.Kind.CHANGED, at, at)
                            .quoting(name + " was reloaded")));
        });
    }
}
