package io.gossamer.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.gossamer.mirror.SimulatedMesh.Host;
import io.gossamer.proto.CopyPage;
import io.gossamer.storage.database.StorageException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CopiesTest {
    /** By host, how many pages of 10 kB it has. */
    private final Map<String, Integer> pages = new HashMap<>();

    private final List<String> adopted = new ArrayList<>();
    private SimulatedMesh mesh;

    private final class Numbers implements Feed {
        private final String host;

        Numbers(String host) {
            this.host = host;
        }

        @Override
        public String name() {
            return "numbers";
        }

        @Override
        public CopyPage.Builder read(ByteString cursor) {
            int next = cursor.isEmpty() ? 0 : Integer.parseInt(cursor.toStringUtf8());
            int count = pages.getOrDefault(host, 1);
            if (next == count) {
                return CopyPage.newBuilder().setNext(cursor);
            }
            byte[] data = new byte[10_000];
            new Random(next).nextBytes(data);
            return CopyPage.newBuilder()
                    .setNext(ByteString.copyFromUtf8("" + (next + 1)))
                    .setMore(next + 1 < count)
                    .setKeepMillis(80_000)
                    .setData(BytesValue.of(
                                    ByteString.copyFrom(ByteBuffer.wrap(data).putInt(0, next)))
                            .toByteString());
        }

        @Override
        public void adopt(Copy copy) {
            adopted.add(copy.origin().getName());
        }
    }

    @BeforeEach
    void open(@TempDir Path directory) {
        mesh = new SimulatedMesh(directory, 1, host -> List.of(new Numbers(host.name)));
    }

    @AfterEach
    void close() {
        mesh.close();
    }

    private static List<Integer> held(Host holder, Host origin) throws StorageException {
        List<Integer> numbers = new ArrayList<>();
        for (Copy copy : holder.holder.all()) {
            if (copy.id().equals(origin.id)) {
                copy.read(
                        "numbers",
                        BytesValue.parser(),
                        0,
                        page -> numbers.add(
                                page.getValue().asReadOnlyByteBuffer().getInt()));
            }
        }
        return numbers;
    }

    private static CopyStatus status(Host host) {
        return new CopyStatus(Set.of("numbers"), host.sender, host.holder, () -> host.config);
    }

    @Test
    void partnersAreInAnotherRackOfTheSiteEvenlyAndStayWhenTheMeshGrows() throws Exception {
        IntStream.range(0, 36)
                .forEach(
                        i -> mesh.add("site" + i % 2 + "-rack" + i % 3 + "-" + i, "eu/site" + i % 2 + "/rack" + i % 3));
        mesh.run(2);
        Map<Host, Host> partners = mesh.hosts.stream().collect(Collectors.toMap(host -> host, Host::partner));

        partners.forEach((host, partner) -> assertThat(partner.name)
                .startsWith(host.name.substring(0, 5))
                .doesNotContain(host.name.substring(6, 11)));
        assertThat(mesh.hosts).allMatch(host -> host.holder.all().size() <= 2);

        IntStream.range(0, 10).forEach(i -> mesh.add("new" + i, "eu/site0/rack9"));
        mesh.hosts.get(0).kill();
        mesh.run(20);
        mesh.hosts.get(0).start();
        mesh.run(10);
        partners.forEach((host, partner) -> assertThat(host.partner()).isSameAs(partner));
    }

    @Test
    void theOnlyNodeOfAnotherZoneIsNotEverybodysPartner() throws Exception {
        Host lone = mesh.add("lone", "us");
        IntStream.range(0, 20).forEach(i -> mesh.add("n" + i, "eu"));
        mesh.run(3);

        assertThat(lone.holder.all()).hasSize(MirrorLimits.ORIGINS_MAX);
        assertThat(mesh.hosts).allMatch(host -> host.sender.lag("numbers").isPresent());
    }

    @Test
    void aFullDiskIsFreedOfCopies() throws Exception {
        Host origin = mesh.add("origin", "a");

        mesh.run(200);
        assertThat(status(origin).line()).isEqualTo("none, because no other node can hold one");
        assertThat(status(origin).problems()).isEmpty();

        Host full = mesh.add("full", "b");
        mesh.run(2);
        assertThat(status(origin).line())
                .startsWith("on full, at most 2s behind")
                .endsWith("holds full");
        full.config = SimulatedMesh.config(1L << 30, Long.MAX_VALUE, 1L << 30);
        mesh.run(200);
        assertThat(full.directory.resolve("copies")).isEmptyDirectory();
        assertThat(status(origin).problems()).singleElement().asString().contains("full: its disk is nearly full");

        Host spare = mesh.add("spare", "a");
        mesh.run(2);
        assertThat(held(spare, origin)).containsExactly(0);
        assertThat(status(origin).problems()).isEmpty();
    }

    @Test
    void trafficAndDiskStayWithinTheirBudgets() throws Exception {
        Host origin = mesh.add("origin", "");
        Host holder = mesh.add("holder", "");
        origin.config = SimulatedMesh.config(1L << 30, 0, 20_000);
        holder.config = SimulatedMesh.config(500_000, 0, 1L << 30);
        pages.put("origin", 100);

        mesh.run(20);
        assertThat(origin.sender.sentBytes()).isBetween(380_000L, 430_000L);
        assertThat(status(origin).line()).contains("still without all numbers");
        mesh.run(40);
        assertThat(held(holder, origin)).hasSizeBetween(25, 50).endsWith(99);
    }

    @Test
    void lostRepliesAndATornFileNeitherRepeatNorSkipAPage() throws Exception {
        Host origin = mesh.add("origin", "");
        Host holder = mesh.add("holder", "");
        mesh.lostReplies = 0.3;
        pages.put("origin", 20);
        mesh.run(15);
        holder.kill();
        Path file = Directories.list(holder.holder.all().get(0).directory.resolve("numbers")).stream()
                .max(Path::compareTo)
                .orElseThrow();
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) - 5));
        holder.start();
        mesh.run(15);

        assertThat(held(holder, origin))
                .isEqualTo(IntStream.range(0, 20).boxed().toList());
    }

    @Test
    void theLastMinutesOfALostNodeStayForTheirRetention() throws Exception {
        Host origin = mesh.add("origin", "");
        Host holder = mesh.add("holder", "");
        for (int count = 1; count <= 30; count++) {
            pages.put("origin", count);
            mesh.run(10);
        }
        assertThat(holder.holder.standingIn(List.of())).isEmpty();
        origin.kill();
        mesh.run(170);
        assertThat(adopted).isEmpty();
        mesh.run(1_500);
        assertThat(adopted).containsExactly("origin");
        assertThat(held(holder, origin)).hasSizeBetween(8, 10).endsWith(29);
        mesh.run(200);
        assertThat(holder.holder.all()).isEmpty();
    }

    @Test
    void aReplacedPartnerDeletesItsCopyAndANodeThatIsCutOffAdoptsNothing() throws Exception {
        Host origin = mesh.add("origin", "a");
        Host first = mesh.add("first", "b");
        Host second = mesh.add("second", "a");
        mesh.run(2);
        first.setReachable(false);
        mesh.run(300);
        assertThat(origin.partner()).isSameAs(second);
        assertThat(adopted).containsExactly("first");

        first.setReachable(true);
        mesh.run(5);
        assertThat(held(first, origin)).isEmpty();
        mesh.run(300);
        assertThat(origin.partner()).as("it is in another zone").isSameAs(first);
    }
}
