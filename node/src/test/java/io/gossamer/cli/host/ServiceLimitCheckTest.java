package io.gossamer.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.ConfigException;
import io.gossamer.config.SharedConfig;
import io.gossamer.proto.RequestStats;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceLimitCheckTest {
    @Test
    void namesEachLimitThatCannotAlert() throws ConfigException {
        String document = """
                tracing:
                  alerts:
                    services:
                      chekout: {latency: 300ms}
                      Checkout: {latency: 300ms, error_ratio: 1, slow_ratio: 100%}
                      warehouse: {error_ratio: 1%}
                metrics:
                  objectives:
                    - {service: shpo, target: 99%}
                    - {service: shop, target: 99%}
                    - {service: shop, target: 99%, latency: 250ms}
                """;
        List<RequestStats> services = List.of(
                RequestStats.newBuilder().setService("checkout").build(),
                RequestStats.newBuilder().setService("shop").setUntimed(true).build());
        assertThat(new ServiceLimitCheck(SharedConfig.parse(document, "file", Map.of(), new ArrayList<>()))
                        .warnings(services))
                .containsExactlyInAnyOrder(
                        "tracing.alerts.services: 'chekout' has had no requests in the last hour (did you mean 'checkout'?)",
                        "tracing.alerts.services: 'Checkout' has error_ratio 1, which never alerts; write 1% or 100%",
                        "metrics.objectives: 'shpo' has had no requests in the last hour (did you mean 'shop'?)",
                        "metrics.objectives: 'shop' logs no durations, so its latency cannot alert; see `gossamer programs`");
    }
}
