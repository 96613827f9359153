package io.gossamer.network.links.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.rpc.TestSeal;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.SummaryBatch;
import io.gossamer.time.ManualClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class SpoolReadingTest {
    private int reads;
    private final List<Runnable> disk = new ArrayList<>();

    /** Its queue is the one in which the history's windows wait, too. */
    @Test
    void onADiskThatHangsOneReplayWaitsAndNotOneASecond() throws Exception {
        TestSeal seal = new TestSeal();
        ManualClock clock = new ManualClock();
        try (SummaryShipper shipper = new SummaryShipper(
                seal.id(),
                seal.signer(),
                11,
                () -> List.of(new NodeId(5, 5)),
                List::of,
                null,
                (delivery, receivedNanos, replay) -> {},
                new InMemorySpool(10, new Tally("spool")),
                disk::add,
                clock,
                Runnable::run,
                new Tally("relay"))) {
            for (int second = 0; second < 50; second++) {
                shipper.tick();
                clock.advance(1_000_000_000L);
            }
            assertThat(disk).hasSize(1);
            for (int second = 0; second < 50; second++) {
                shipper.tick();
                clock.advance(1_000_000_000L);
            }
            assertThat(disk).as("the first may have been dropped").hasSize(2);
        }
    }

    /** A voter that is away for an hour must not cost the reading of all that waits for it, once a second. */
    @Test
    void nothingIsReadForAVoterThatTakesNothing() throws Exception {
        TestSeal seal = new TestSeal();
        Tally tally = new Tally("relay");
        SummarySpool spool = new SummarySpool() {
            @Override
            public Optional<Long> put(SummaryBatch batch) {
                return Optional.empty();
            }

            @Override
            public Optional<SummaryBatch> get(long key) {
                reads++;
                return Optional.of(SummaryBatch.getDefaultInstance());
            }

            @Override
            public void remove(long key) {
                throw new AssertionError("a batch that a voter lacks is kept");
            }

            @Override
            public List<Long> keys() {
                return LongStream.range(0, 1_000).boxed().toList();
            }
        };
        try (SummaryShipper shipper = new SummaryShipper(
                seal.id(),
                seal.signer(),
                11,
                () -> List.of(new NodeId(5, 5)),
                List::of,
                null,
                (delivery, receivedNanos, replay) -> {},
                spool,
                Runnable::run,
                new ManualClock(),
                Runnable::run,
                tally)) {
            shipper.tick();
            shipper.tick();
            assertThat(reads).isZero();
            assertThat(shipper.spooled()).isEqualTo(1_000);
        }
    }
}
