package io.gossamer.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gossamer.mirror.SimulatedMesh.Host;
import io.gossamer.proto.CopyPage;
import io.gossamer.proto.TraceCopies;
import io.gossamer.proto.TraceExchangeGrpc;
import io.gossamer.storage.database.StorageException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MergedCopyTest {
    private final Letters feed = new Letters();
    private SimulatedMesh mesh;
    private Host origin;
    private Host partner;
    private Host other;
    private MergedCopy copy;

    /** A page has one letter, and the cursor all that were sent. */
    private static final class Letters implements MergedFeed {
        String text = "ab";
        Progress progress = new Progress(ByteString.EMPTY, Set.of());

        @Override
        public String name() {
            return "letters";
        }

        @Override
        public CopyPage.Builder read(ByteString cursor) {
            ByteString next = ByteString.copyFromUtf8(text.substring(0, Math.min(text.length(), cursor.size() + 1)));
            return CopyPage.newBuilder()
                    .setNext(next)
                    .setData(next.substring(cursor.size()))
                    .setMore(next.size() < text.length());
        }

        @Override
        public Progress load() {
            return progress;
        }

        @Override
        public void save(Progress next) {
            progress = next;
        }

        @Override
        public Parcel<?, ?> parcel(ByteString data) {
            return new Parcel<>(
                    TraceExchangeGrpc.getStoreTraceCopiesMethod(),
                    TraceCopies.newBuilder().setLogs(data).build());
        }

        @Override
        public Duration absenceMax() {
            return Duration.ofSeconds(30);
        }
    }

    @BeforeEach
    void open(@TempDir Path directory) {
        mesh = new SimulatedMesh(directory, 1, host -> List.of());
        origin = mesh.add("origin", "a");
        partner = mesh.add("partner", "a");
        other = mesh.add("other", "b");
        other.config = SimulatedMesh.config(0, 0, 1L << 30);
        copy = origin.sender.merging(feed);
    }

    @AfterEach
    void close() {
        mesh.close();
    }

    private void run(int seconds) throws StorageException {
        for (int second = 0; second < seconds; second++) {
            mesh.run(1);
            copy.run();
        }
    }

    private static String held(Host host) {
        return host.parcels.stream()
                .map(parcel -> ((TraceCopies) parcel).getLogs().toStringUtf8())
                .collect(Collectors.joining());
    }

    @Test
    void anotherNodeStandsInForThePartnerAndOnlyALostHolderRestartsTheFeed() throws Exception {
        run(1);
        feed.text = "abc";
        for (boolean reachable : List.of(false, true, false, true)) {
            partner.setReachable(reachable);
            run(20);
        }
        assertThat(List.of(held(partner), held(other))).containsExactly("ab", "c");

        other.kill();
        run(40);
        assertThat(held(partner)).isEqualTo("ababc");
        assertThat(feed.progress.holders()).containsExactly(partner.id);
    }

    @Test
    void refusalsAreReportedAndSkipNothing() throws Exception {
        partner.refusesParcels = true;
        other.refusesParcels = true;
        run(30);
        assertThat(copy.obstacle().orElseThrow()).contains("partner: refused", "other: refused");

        other.refusesParcels = false;
        run(1);
        assertThat(held(other)).isEqualTo("ab");
        assertThat(copy.obstacle()).isEmpty();
    }

    @Test
    void aSpreadParcelReachesThePartnerAndTheSameOthersEachTime() throws Exception {
        mesh.run(1);
        IntStream.range(0, 8).forEach(i -> mesh.add("n" + i, "c"));
        for (String text : List.of("x", "y")) {
            origin.sender.recipients().spread(feed.parcel(ByteString.copyFromUtf8(text)), 3);
        }

        assertThat(mesh.hosts)
                .filteredOn(host -> held(host).equals("xy"))
                .hasSize(3)
                .contains(partner);
    }
}
