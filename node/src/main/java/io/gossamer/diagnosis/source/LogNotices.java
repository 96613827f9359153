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

    /** So many reloads in this time are a routine, and no change. */
    private static final long ROUTINE_MILLIS = Duration.ofMinutes(10).toMillis();

    /** Each reload's line has one of these. Most lines have none, and need no pattern. */
    private static final List<String> HINTS =
            List.of("eload", "HUP", "signal: hup", "graceful", "phased worker", "e-reading", "ereading");

    /** How servers begin to say so. Only punctuation, a number or Apache's message code may come first, so that no path does. */
    private static final Pattern RELOAD = Pattern.compile(
            "(?i)(?:[\\[\\]\\d .*:-]*+|AH\\d+: )(?:"
                    + "re-?(?:load|read)ing (?:the |all )?(?:config|settings|in progress)"
                    + "|config\\w* (?:file )?(?:was |has been |successfully )?reloaded"
                    + "|(?:received|caught|got) (?:signal )?SIGHUP"
                    + "|SIGHUP received|signal 1 \\(SIGHUP\\) received|Handling signal: hup"
                    + "|SIGUSR1 received\\.  Doing graceful restart|Starting phased worker restart|gracefully killing workers)");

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
        for (String hint : HINTS) {
            if (line.contains(hint)) {
                return RELOAD.matcher(withoutHeader.apply(line)).lookingAt();
            }
        }
        return false;
    }

    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        programs.forEach((name, reloads) -> {
            Entity instance = Entity.instance(node, name);
            facts.add(Observation.of(instance, Observation.Kind.LOGS, 0, inquiry.nowMillis()));
            boolean routine = reloads.size() == RELOADS_MAX && reloads.getFirst() - reloads.getLast() < ROUTINE_MILLIS;
            reloads.stream()
                    .filter(at -> !routine
                            && inquiry.nowMillis() - at < Duration.ofDays(1).toMillis())
                    .forEach(at -> facts.add(Observation.of(instance, Observation.Kind.CHANGED, at, at)
                            .measuring(2, 0)
                            .quoting(name + " was reloaded")));
        });
    }
}
