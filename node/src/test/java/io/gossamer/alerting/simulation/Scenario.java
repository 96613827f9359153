package io.gossamer.alerting.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A small system, what goes wrong with it, and what its users have set. Times are seconds from the start. */
final class Scenario {
    static final List<String> STACKS = List.of("x", "y", "z");
    static final int RESTART_SECONDS = 8;

    /** Sites that call one service, which uses one database. Every name in it ends with a dash and its id. */
    record Stack(String id, int siteCount, boolean hasTarget) {
        List<String> sites() {
            return Stream.of("shop", "blog").limit(siteCount).map(this::name).toList();
        }

        String name(String role) {
            return role + "-" + id;
        }
    }

    enum Kind {
        SITE_BUG,
        SERVICE_BUG,
        DATABASE_CRASH,
        DISK_FULL,
        REPLICAS_EXIT,
        QUEUES_FULL,
        LOSSY_LINK,
        HOST_LOST,
        LOG_FLOOD,
        /** The database rejects writes. Like a hang, that raises no alert on its host. */
        DATABASE_FULL,
        DATABASE_HANG
    }

    /**
     * @param alertLag until a host reports it
     * @param failureLag until requests fail
     * @param severeAfter until 90% of the requests fail
     * @param mildShare of the requests that fail before that
     */
    record Fault(
            Kind kind,
            Stack stack,
            int start,
            int end,
            int alertLag,
            int failureLag,
            int severeAfter,
            double mildShare) {
        static final int NEVER = 100_000;

        Fault(Kind kind, Stack stack, int start, int end, int alertLag, int failureLag, int severeAfter) {
            this(kind, stack, start, end, alertLag, failureLag, severeAfter, 0.12);
        }

        boolean isOn(int second) {
            return second >= start && second < end;
        }

        boolean isReported(int second) {
            return isOn(second) && second >= start + alertLag;
        }

        boolean hurts(String service) {
            return kind == Kind.SITE_BUG
                    ? service.equals(stack.sites().get(0))
                    : kind != Kind.LOG_FLOOD && service.endsWith("-" + stack.id());
        }

        double failedShare(String service, int second) {
            if (!hurts(service) || !isOn(second) || second < start + failureLag) {
                return 0;
            }
            return second >= start + failureLag + severeAfter ? 0.9 : mildShare;
        }
    }

    enum Analysis {
        RIGHT,
        LATE,
        /** It finishes, and finds nothing. */
        EMPTY,
        /** It never finishes. */
        ABSENT,
        /** It blames every symptom on the first fault. */
        WRONG,
        /** It goes on blaming the first fault of each system after that has ended. */
        STALE
    }

    record Period(int start, int end) {
        boolean has(int second) {
            return second >= start && second < end;
        }
    }

    record Silence(String label, String value, Period period) {}

    record Breakdown(String receiver, Period period) {}

    /** A route before those of the manual: alerts with this label go only to that receiver. */
    record Diversion(String label, String value, String receiver) {}

    /** An inhibit rule: alerts about the source's first site mute those about the target's. */
    record Inhibition(Stack source, Stack target) {}

    final List<Stack> stacks = new ArrayList<>();
    final List<Fault> faults = new ArrayList<>();
    final List<Silence> silences = new ArrayList<>();
    final List<Breakdown> breakdowns = new ArrayList<>();
    final List<Diversion> diversions = new ArrayList<>();
    final List<Inhibition> inhibitions = new ArrayList<>();
    /** At each of these times, every alert that has been sent is acknowledged. */
    final List<Integer> acknowledgements = new ArrayList<>();

    final List<Integer> failovers = new ArrayList<>();

    /** At each of these times, every daemon restarts, and is away for {@link #RESTART_SECONDS}. */
    final List<Integer> restarts = new ArrayList<>();

    Analysis analysis = Analysis.RIGHT;

    /** Whether a worker keeps crashing, and a timer's unit fails, while their database is down. */
    boolean dependants;
    /** Whether all sites are behind one proxy, so that an analysis finds them connected. */
    boolean sharedProxy;

    /** Whether the program that floods its log shares a dependency with its site. */
    boolean connectedMailer;

    long seed;

    static Scenario draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Scenario drawn = new Scenario();
        drawn.seed = seed;
        int faults = 1 + random.nextInt(3);
        STACKS.stream()
                .limit(1 + random.nextInt(faults + 1) % faults + (faults == 1 ? 0 : random.nextInt(2)))
                .forEach(id -> drawn.stacks.add(new Stack(id, 1 + random.nextInt(3) / 2, random.nextInt(3) == 0)));
        for (int i = 0; i < faults; i++) {
            drawn.faults.add(fault(drawn.stacks.get(i % drawn.stacks.size()), i == 0, random));
        }
        drawn.analysis = random.nextBoolean() ? Analysis.RIGHT : pick(List.of(Analysis.values()), random);
        drawn.sharedProxy = random.nextInt(4) == 0;
        if (random.nextInt(4) > 0) {
            drawn.drawSettings(random);
        }
        drawn.dependants = random.nextInt(3) == 0;
        if (random.nextInt(3) == 0) {
            drawn.faults.add(sequel(pick(drawn.faults, random), random));
        }
        if (random.nextInt(6) == 0) {
            drawn.restarts.add(20 + random.nextInt(drawn.lastRepair()));
        }
        return drawn;
    }

    /** A fault of the same system that follows a repair. Half of them hit the database. */
    private static Fault sequel(Fault earlier, SplittableRandom random) {
        int start = earlier.end() + 10 + random.nextInt(random.nextBoolean() ? 30 : 120);
        List<Kind> kinds = random.nextBoolean()
                ? List.of(Kind.DATABASE_CRASH, Kind.DATABASE_FULL, Kind.DATABASE_HANG)
                : List.of(Kind.values());
        return new Fault(pick(kinds, random), earlier.stack(), start, start + 210 + random.nextInt(100), 0, 0, 0);
    }

    private static Fault fault(Stack stack, boolean first, SplittableRandom random) {
        int start = 20 + (first ? 0 : random.nextInt(random.nextBoolean() ? 40 : 240));
        if (random.nextInt(10) == 0) {
            Kind kind = pick(List.of(Kind.SITE_BUG, Kind.DATABASE_FULL, Kind.DATABASE_HANG), random);
            return new Fault(kind, stack, start, start + 4 + random.nextInt(14), 0, 0, 0);
        }
        return new Fault(
                pick(List.of(Kind.values()), random),
                stack,
                start,
                start + 100 + random.nextInt(300),
                random.nextBoolean() ? 0 : random.nextInt(60),
                random.nextBoolean() ? 0 : random.nextInt(90),
                pick(List.of(0, 0, 0, 40 + random.nextInt(80), Fault.NEVER), random),
                random.nextBoolean() ? 0.12 : 0.4);
    }

    private void drawSettings(SplittableRandom random) {
        for (int i = random.nextInt(3); i > 0; i--) {
            String[] matcher = matcher(random);
            int start = random.nextBoolean() ? 0 : random.nextInt(200);
            int end = random.nextInt(3) > 0 ? Fault.NEVER : start + 30 + random.nextInt(200);
            silences.add(new Silence(matcher[0], matcher[1], new Period(start, end)));
        }
        if (random.nextInt(3) == 0) {
            String[] matcher = matcher(random);
            diversions.add(new Diversion(matcher[0], matcher[1], random.nextBoolean() ? "nobody" : "team"));
        }
        if (random.nextInt(3) == 0) {
            acknowledgements.add(40 + random.nextInt(200));
        }
        if (random.nextInt(4) == 0) {
            failovers.add(20 + random.nextInt(300));
        }
        if (random.nextInt(6) == 0) {
            int start = random.nextInt(120);
            breakdowns.add(new Breakdown(
                    random.nextBoolean() ? "pager" : "chat", new Period(start, start + 20 + random.nextInt(160))));
        }
        if (stacks.size() > 1 && random.nextInt(6) == 0) {
            int source = random.nextInt(2);
            inhibitions.add(new Inhibition(stacks.get(source), stacks.get(1 - source)));
        }
    }

    private String[] matcher(SplittableRandom random) {
        Stack stack = pick(stacks, random);
        return switch (random.nextInt(5)) {
            case 0 -> new String[] {"service", pick(stack.sites(), random)};
            case 1 -> new String[] {"service", stack.name("api")};
            case 2 -> new String[] {"node", stack.name("host")};
            default ->
                new String[] {
                    "rule",
                    pick(
                            List.of(
                                    "root_cause",
                                    "host_disk_full",
                                    "program_down",
                                    "link_loss",
                                    "node_unreachable",
                                    "target_down",
                                    "error_flood"),
                            random)
                };
        };
    }

    private static <T> T pick(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }

    double failedShare(String service, int second) {
        double share = 0;
        for (Fault fault : faults) {
            share = Math.max(share, fault.failedShare(service, second));
        }
        return share;
    }

    boolean isRestarting(int second) {
        return restarts.stream().anyMatch(at -> second >= at && second < at + RESTART_SECONDS);
    }

    int lastRepair() {
        return faults.stream().mapToInt(Fault::end).max().orElse(0);
    }

    @Override
    public String toString() {
        return "seed %d, analysis %s%s%n  %s%n  %s %s %s %s, acknowledged at %s, new leader at %s, restart at %s"
                .formatted(
                        seed,
                        analysis,
                        (sharedProxy ? ", shared proxy" : "") + (dependants ? ", dependants" : ""),
                        String.join("\n  ", faults.stream().map(Fault::toString).toList()),
                        silences,
                        diversions,
                        inhibitions,
                        breakdowns,
                        acknowledgements,
                        failovers,
                        restarts);
    }
}
