package io.gossamer.diagnosis.source;

import io.gossamer.diagnosis.explain.CauseThresholds;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Observes a target as a client of the endpoint in its URL, and of the service that its label {@code service} or its name gives.
 *
 * @param errors by vantage point, why its latest probe failed; empty for one that succeeded
 */
public record TargetSource(TargetRecord target, Map<String, String> errors) implements Source {
    private static final Pattern URL = Pattern.compile(
            "(?:extended:)?(https?|tcp|tls|grpcs?)://(?:[^/@]*@)?(?:\\[([^]]+)]|([^:/?#]+))(?::(\\d{1,5}))?");

    public static boolean hasHost(TargetRecord target, String name) {
        Matcher url = URL.matcher(target.getUrl());
        return url.lookingAt() && name.equals(url.group(3));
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
            // A status or a timeout is only the symptom. The earlier phases of a probe say more.
            new ErrorMessage(error)
                    .kind(0)
                    .filter(kind -> kind == Observation.Kind.REFUSED || kind == Observation.Kind.CERTIFICATE)
                    .ifPresent(
                            kind -> facts.add(Observation.of(client, kind, inquiry.onsetMillis(), inquiry.nowMillis())
                                    .measuring(CauseThresholds.CHARGES_MIN, 0)
                                    .quoting(error)
                                    .pointingAt(endpoint)));
        });
    }
}
