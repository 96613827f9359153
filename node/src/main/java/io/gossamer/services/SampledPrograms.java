package io.gossamer.services;

import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.proto.SocketSample;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The state of the programs whose logs are counted, from the host's socket samples. Not thread-safe. */
final class SampledPrograms {
    /** A program that ends sooner is a command that a timer runs. */
    private static final long ESTABLISHED_MILLIS = 120_000;

    private static final int RANDOM_PORT_MIN = 32_768;
    private static final int PROGRAMS_MAX = 1_000;

    private SocketSample latest = SocketSample.getDefaultInstance();
    /** The least recently seen first. */
    private final Set<String> established = new LinkedHashSet<>();

    /** Tells whether a program's log cannot be read now. */
    Predicate<String> unread = program -> false;

    void add(SocketSample sample) {
        latest = sample;
        for (SocketSample.Instance instance : sample.getInstancesList()) {
            if (established.remove(instance.getName())
                    || sample.getAtMillis() - instance.getStartedMillis() >= ESTABLISHED_MILLIS) {
                established.add(instance.getName());
            }
        }
        established.removeIf(name -> established.size() > PROGRAMS_MAX);
    }

    Silence.Process state(String program) {
        return find(program)
                .map(instance ->
                        instance.getSuspended() ? Silence.Process.PROCESS_FROZEN : Silence.Process.PROCESS_RUNNING)
                .orElse(
                        established.contains(program)
                                ? Silence.Process.PROCESS_EXITED
                                : Silence.Process.PROCESS_UNKNOWN);
    }

    /** Whether it runs, keeps no client waiting, and waits for nothing. A server logs nothing either while all its requests hang. */
    boolean isIdle(String program) {
        return find(program)
                        .filter(instance -> !instance.getSuspended()
                                && instance.getOwedReplies() == 0
                                && instance.getListenersList().stream().allMatch(each -> each.getQueued() == 0))
                        .isPresent()
                && latest.getFlowsList().stream()
                        .filter(flow -> flow.getCallersCount() == 0
                                || flow.getCallersList().contains(program))
                        .allMatch(flow -> flow.getWaiting() + flow.getUnanswered() == 0);
    }

    SocketSample latest() {
        return latest;
    }

    /** Whether it has restarted or lost a listener. Its clients may then no longer reach it. */
    boolean hasChangedSince(SocketSample earlier, String program) {
        return find(earlier, program)
                .flatMap(before -> find(program)
                        .filter(now ->
                                now.getStartedMillis() > earlier.getAtMillis() || serving(now) < serving(before)))
                .isPresent();
    }

    /** Programs open and close random ports that nobody calls. */
    private static long serving(SocketSample.Instance instance) {
        return instance.getListenersList().stream()
                .filter(listener -> listener.getPort() < RANDOM_PORT_MIN || listener.getCalled())
                .count();
    }

    private Optional<SocketSample.Instance> find(String program) {
        return find(latest, program);
    }

    private static Optional<SocketSample.Instance> find(SocketSample sample, String program) {
        return sample.getInstancesList().stream()
                .filter(each -> each.getName().equals(program))
                .findFirst();
    }
}
