package io.gossamer.diagnosis.explain.rules;

import java.util.List;

/** All rules. Their order matters only between explanations that are equal by every {@link Criterion}. */
public final class CauseRules {
    public static final List<Rule> ALL = List.of(
            new Outage(),
            new OwnTrouble(),
            new WaitsFor(),
            new CannotConnect(),
            new FailedCalls(),
            new NameLookup(),
            new QuotesCallee(),
            new SendQueue(),
            new Crowding(),
            new FailsTogether(),
            new DependsOn(),
            new Changed(),
            new StopsCalling(),
            new PlatformState(),
            new BadLink(),
            new MoreRequests(),
            new NoisyNeighbour(),
            new NameServer(),
            new WarningPerFailure(),
            new ChangedCaller(),
            new ChangedCallee(),
            new EndedAlongside(),
            new UnnamedCallee(),
            new BackgroundWait(),
            new NotSampled(),
            new FitsSymptom(),
            new SharedServer(),
            new TracedRequests());

    private CauseRules() {}
}
