package io.gossamer.cli.host;

import io.gossamer.config.RuleFiles;
import io.gossamer.config.SharedConfig;
import io.gossamer.config.value.Nearest;
import io.gossamer.config.value.RawValue;
import io.gossamer.proto.RequestStats;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Finds the limits and objectives in a document that are valid but cannot alert, as when a service's name is mistyped. */
@NullMarked
final class ServiceLimitCheck {
    private record Limit(String key, String service, Map<String, RawValue> fields) {}

    private static final String SERVICES_KEY = "tracing.alerts.services";

    private final List<Limit> limits = new ArrayList<>();

    ServiceLimitCheck(SharedConfig document) {
        if (document.get(SERVICES_KEY).orElse(null) instanceof RawValue.Mapping services) {
            services.fields().forEach((name, value) -> {
                if (value instanceof RawValue.Mapping own) {
                    limits.add(new Limit(SERVICES_KEY, name, own.fields()));
                }
            });
        }
        if (document.get(RuleFiles.OBJECTIVES_KEY).orElse(null) instanceof RawValue.Sequence objectives) {
            for (RawValue item : objectives.items()) {
                if (item instanceof RawValue.Mapping objective
                        && objective.fields().get("service") instanceof RawValue.Scalar name) {
                    limits.add(new Limit(RuleFiles.OBJECTIVES_KEY, name.text(), objective.fields()));
                }
            }
        }
    }

    boolean isEmpty() {
        return limits.isEmpty();
    }

    /** Compares with the services that had requests lately. A name unlike all of them may be a service that is yet to start. */
    List<String> warnings(List<RequestStats> services) {
        List<String> names = services.stream().map(RequestStats::getService).toList();
        List<String> warnings = new ArrayList<>();
        for (Limit limit : limits) {
            String subject = limit.key() + ": '" + limit.service() + "'";
            List<RequestStats> matches = services.stream()
                    .filter(each -> limit.key().equals(SERVICES_KEY)
                            ? each.getService().equalsIgnoreCase(limit.service())
                            : each.getService().equals(limit.service()))
                    .toList();
            String hint = matches.isEmpty() ? Nearest.hint(limit.service(), names) : "";
            if (!hint.isEmpty()) {
                warnings.add(subject + " has had no requests in the last hour" + hint);
            }
            if (limit.fields().containsKey("latency")
                    && !matches.isEmpty()
                    && matches.stream().allMatch(RequestStats::getUntimed)) {
                warnings.add(subject + " logs no durations, so its latency cannot alert; see `gossamer programs`");
            }
            for (String ratio : List.of("error_ratio", "slow_ratio")) {
                if (limit.fields().get(ratio) instanceof RawValue.Scalar value
                        && value.text().equals("1")) {
                    warnings.add(subject + " has " + ratio + " 1, which never alerts; write 1% or 100%");
                }
            }
        }
        return warnings;
    }
}
