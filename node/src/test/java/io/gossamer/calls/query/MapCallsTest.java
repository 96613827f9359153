package io.gossamer.calls.query;

import static io.gossamer.calls.query.Windows.failing;
import static io.gossamer.calls.query.Windows.next;
import static io.gossamer.calls.query.Windows.pair;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossamer.inventory.MeasuredCalls;
import io.gossamer.promql.model.MemorySource;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.DependencyError;
import io.gossamer.proto.DependencyHistoryReply;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.time.ManualClock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MapCallsTest {
    private static final List<MeasuredCalls.Pair> SHOP = List.of(new MeasuredCalls.Pair("shop", "a", "db", "b"));

    private final ManualClock clock = new ManualClock();
    private final NodeCalls a = new NodeCalls("a", clock, new MemorySource());
    private final NodeCalls b = new NodeCalls("b", clock, new MemorySource());

    @Test
    void callsThatWereNeverAnsweredHaveNoLatency() {
        a.add(next(clock, failing(pair("shop@a", "db@b", 0, 0), CallFailures.Kind.REFUSED, "", "", 4))
                .build());
        ServiceDependency.Builder edge = Windows.measured(clock, a).sum(SHOP);
        assertThat(edge.getUntimed()).isTrue();
        assertThat(edge.getErrors()).isEqualTo(4);
        assertThat(edge.getPerSecond()).isEqualTo(2);
    }

    @Test
    void whatTheCalleesNodeCountedTooIsLeftOut() {
        a.add(next(clock, pair("shop@a", "db@b", 4, 1)).build());
        b.add(next(clock, pair("a@a", "db@b", 4, 1), pair("c@c", "db@b", 1, 1)).build());
        assertThat(Windows.measured(clock, a, b).pairs())
                .extracting(MeasuredCalls.Pair::caller)
                .containsExactly("shop", "c");
    }

    @Test
    void theHistoryHasOnlyItsPairsAndTheMinutesThatTheirNodeMeasured() {
        CallWindow.Pair.Builder shop = pair("shop@a", "db@b", 2, 1);
        failing(shop, CallFailures.Kind.REJECTED, "23505", "duplicate key", 5);
        failing(shop, CallFailures.Kind.ERROR, "53300", "too many clients", 3);
        a.add(next(clock, shop, failing(pair("cron@a", "db@b", 0, 0), CallFailures.Kind.REFUSED, "", "", 9))
                .build());
        clock.advance(Duration.ofMinutes(1).toNanos());
        a.add(next(clock).build());
        clock.advance(Duration.ofMinutes(1).toNanos());
        b.add(next(clock, pair("db@b", "backup.example", 1, 1)).build());

        DependencyHistoryReply.Builder history = Windows.measured(clock, a, b).history(SHOP);

        assertThat(history.getSeriesList())
                .extracting(RequestStats::getPerSecond, RequestStats::getUntimed)
                .containsExactly(tuple(5.0, false), tuple(0.0, true));
        assertThat(history.getErrorsList())
                .extracting(DependencyError::getText, DependencyError::getCount)
                .containsExactly(tuple("too many clients", 3L), tuple("duplicate key", 5L));
    }
}
