package io.gossamer.metrics.scrape;

import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.ValueType;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.inventory.targets.Discovery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A job that a module adds on its own node. A configured job of the same name replaces it. For the scraper's thread. */
public final class BuiltInJob {
    final String name;
    final Discovery targets;
    private final Supplier<Map<String, Object>> settings;
    private final Optional<ClientTls> tls;
    private Map<String, Object> parsed = Map.of();
    private @Nullable ScrapeJob job;

    /** @param settings its other fields, as in {@code scrape_configs} */
    public BuiltInJob(String name, Supplier<Map<String, Object>> settings, Discovery targets, Optional<ClientTls> tls) {
        this.tls = tls;
        this.name = name;
        this.settings = settings;
        this.targets = targets;
    }

    ScrapeJob job() {
        Map<String, Object> fields = new HashMap<>(settings.get());
        fields.put("job_name", name);
        if (job == null || !fields.equals(parsed)) {
            try {
                job = ScrapeJob.read(ScrapeJob.LIST.read(raw(List.of(fields))), Optional.empty())
                        .get(0)
                        .withTls(tls);
            } catch (ValueType.WrongValueException e) {
                throw new IllegalStateException(e);
            }
            parsed = fields;
        }
        return job;
    }

    private static RawValue raw(Object value) {
        RawValue.Place place = new RawValue.Place(RawValue.Origin.FLAG, "built-in job");
        if (value instanceof Map<?, ?> fields) {
            return new RawValue.Mapping(
                    fields.entrySet().stream()
                            .collect(Collectors.toMap(
                                    field -> field.getKey().toString(), field -> raw(field.getValue()))),
                    place);
        }
        return value instanceof List<?> items
                ? new RawValue.Sequence(items.stream().map(BuiltInJob::raw).toList(), place)
                : new RawValue.Scalar(value.toString(), place);
    }
}
