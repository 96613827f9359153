package io.gossamer.diagnosis.source;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.proto.TargetRecord;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Source;
import java.net.URL;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Observes a target as a client of the endpoint in its URL, and of the service that its label {@code service} or its name gives.
 *
 * @param errors by vantage point, why its latest probe failed; empty for one that succeeded
 * @param down whether its probes keep failing, so that a timeout is no accident
 */
public record TargetSource(TargetRecord target, Map<String, String> errors, boolean down) implements Source {
    private static final Pattern URL = Pattern.compile(
            "(?:extended:)?(https?|tcp|tls|grpcs?)://(?:[^/@]*@)?(?:\\[([^]]+)]|([^:/?#]+))(?::(\\d{1,5}))?");

    public static Optional<String> host(TargetRecord target) {
        Matcher url = URL.matcher(target.getUrl());
        return url.lookingAt() ? Optional.ofNullable(url.group(3)) : Optional.empty();
    }

    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        Entity client = Entity.target(target.getName());
        facts.add(
                client,
                Edge.Kind.CALLS,
                Entity.service(target.getLabelsOrDefault("service", target.getName())),
                inquiry.nowMillis());
        Matcher url = URL.matcher(target.getUrl());
        if (!url.lookingAt()) {
            return;
        }
        int port = url.group(4) != null
                ? Integer.parseInt(url.group(4))
                : url.group(1).equals("http") ? 80 : 443;
        errors.forEach((node, error) -> {
            Entity endpoint = Entity.endpoint(node, Objects.requireNonNullElse(url.group(2), url.group(3)), port);
            facts.add(client, Edge.Kind.CALLS, endpoint, inquiry.nowMillis());
            kindOf(error)
                    .ifPresent(
                            kind -> facts.add(Observation.of(client, kind, inquiry.onsetMillis(), inquiry.nowMillis())
                                    .measuring(CauseThresholds.CHARGES_MIN, 0)
                                    .quoting(kind == Observation.Kind.FAILING ? "probes with " + error : error)
                                    .pointingAt(endpoint)));
        });
    }

    /** The phase in which a probe failed. */
    private Optional<Observation.Kind> kindOf(String error) {
        Optional<Observation.Kind> meaning = new ErrorMessage(error, UnaryOperator.identity()).kind(0);
        if (!down || error.isEmpty()) {
            return meaning.filter(kind -> kind == Observation.Kind.REFUSED || kind == Observation.Kind.CERTIFICATE);
        }
        return switch (meaning.orElse(Observation.Kind.ERROR)) {
            case REFUSED, CERTIFICATE -> meaning;
            case UNRESOLVED -> Optional.empty();
            case TIMEOUT ->
                error.contains("host name") || error.contains("proxy")
                        ? Optional.empty()
                        : error.contains("connecting") ? Optional.of(Observation.Kind.UNANSWERED) : meaning;
            default -> Optional.of(Observation.Kind.FAILING);
        };
    }
}
