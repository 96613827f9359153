package io.gossamer.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.services.requests.LoggedRequest;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class RejectionsTest {
    private final Rejections rejections = new Rejections(0);

    private boolean isOwn(int second, String client, int status) {
        return rejections.isClientsOwn(
                new LoggedRequest("shop", "", "GET /", status, OptionalDouble.empty(), client, ""), 1_000L * second);
    }

    @Test
    void aNewClientIsLimitedOnlyWhileOthersAreServed() {
        assertThat(isOwn(100, "scraper", 503)).isFalse();
        isOwn(101, "user", 200);
        assertThat(isOwn(102, "scraper", 503)).isTrue();
        assertThat(isOwn(103, "user", 503)).isFalse();
        assertThat(isOwn(104, "scraper", 503)).isFalse();
    }

    @Test
    void aLoadBalancersFailuresCountAlthoughAProbeSucceeds() {
        isOwn(0, "balancer", 200);
        isOwn(100, "balancer", 503);
        isOwn(101, "probe", 200);
        assertThat(isOwn(102, "balancer", 503)).isFalse();
        assertThat(isOwn(103, "balancer", 505)).isTrue();
    }
}
