package io.gossamer.metrics.rules;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.promql.template.Template;
import io.gossamer.proto.ServiceObjective;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Computes the error budget of an objective from the stored counters, whose rollups keep their increase. */
final class Budgets {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private Budgets() {}

    /** Blocks. */
    static ServiceObjective of(Objective objective, Nodes nodes, long periodMillis, long end) {
        ServiceObjective.Builder budget = ServiceObjective.newBuilder()
                .setService(objective.service())
                .setName(objective.name())
                .setDescription(objective.description())
                .setTargetRatio(objective.target())
                .setPeriodSeconds(periodMillis / 1e3)
                .setResult("no data");
        Function<String, Optional<Double>> value = text -> {
            QueryResult result = nodes.query(text, Steps.instant(end), TIMEOUT, node -> true);
            if (!result.unreached().isEmpty()) {
                budget.setWarning("Requests on "
                        + Escape.truncate(String.join(", ", result.unreached().keySet()), 200) + " are not counted.");
            }
            return Nodes.samples(result).stream()
                    .map(Template.Sample::value)
                    .filter(Double::isFinite)
                    .findAny();
        };
        try {
            double requests =
                    value.apply(objective.requests(periodMillis + "ms")).orElse(0.0);
            double bad = Math.max(
                    0, value.apply(objective.badRequests(periodMillis + "ms")).orElse(0.0));
            value.apply(objective.burnRate("1h")).ifPresent(budget::setBurnRate);
            if (requests > 0) {
                double left = 1 - bad / requests / (1 - objective.target());
                budget.setRequests(requests)
                        .setBadRequests(bad)
                        .setBudgetLeftRatio(left)
                        .setResult(!budget.getWarning().isEmpty() ? "incomplete" : left < -1e-9 ? "missed" : "met");
            }
        } catch (QueryException | CallFailure failed) {
            budget.setWarning("The query failed: " + failed.getMessage());
        }
        return budget.build();
    }
}
