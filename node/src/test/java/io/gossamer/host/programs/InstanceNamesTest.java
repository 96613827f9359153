package io.gossamer.host.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.host.programs.InstanceNames.Instance;
import io.gossamer.topology.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstanceNamesTest {
    private static final Instance STANDARD = new Instance("Redis", "redis-server.service", 110);
    private static final Instance CACHE = new Instance("Redis", "redis-server@cache.service", 110);
    private static final Instance QUEUE = new Instance("Redis", "redis-queue.service", 110);

    @TempDir
    Path directory;

    private InstanceNames names;

    @BeforeEach
    void startDaemon() throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("etc")).resolve("passwd"),
                "root:x:0:0::/:/bin/sh\nredis:x:110:110::/:/bin/false\nnginx:x:111:111::/:/bin/false\npostgres:x:112:112::/:/bin/false\n");
        names = new InstanceNames(directory, new UserNames(directory)::of);
    }

    private List<String> serve(Instance... running) {
        names.update(List.of(running), Set.of(running));
        return List.of(running).stream().map(names::name).toList();
    }

    @Test
    void aLoneProgramKeepsItsNameInAnyUnitAndWritesNothing() {
        assertThat(serve(CACHE)).containsExactly("Redis");
        assertThat(serve(QUEUE)).containsExactly("Redis");
        assertThat(directory.resolve("program-names")).doesNotExist();
    }

    @Test
    void namesOutlastTheSiblingAndTheDaemon() throws IOException {
        assertThat(serve(CACHE, QUEUE)).containsExactly("Redis (cache)", "Redis (queue)");
        assertThat(serve(QUEUE)).containsExactly("Redis (queue)");
        serve();
        startDaemon();
        assertThat(serve(CACHE)).containsExactly("Redis (cache)");
    }

    @Test
    void theFirstToRunKeepsThePlainName() throws IOException {
        serve(QUEUE);
        assertThat(serve(STANDARD, QUEUE)).containsExactly("Redis (redis-server)", "Redis");
        startDaemon();
        assertThat(serve(STANDARD)).containsExactly("Redis (redis-server)");
        assertThat(serve(STANDARD, QUEUE)).containsExactly("Redis (redis-server)", "Redis");
    }

    @Test
    void ofThoseFoundTogetherThePackagesOwnUnitKeepsThePlainName() {
        assertThat(serve(CACHE, STANDARD)).containsExactly("Redis (cache)", "Redis");
    }

    @Test
    void aPassingProcessDoesNotTakeTheNameOfAServerThatRestarts() {
        Instance check = new Instance("Redis", "", 0);
        serve(CACHE);
        names.update(List.of(check), Set.of());
        names.update(List.of(check, CACHE), Set.of());
        assertThat(names.name(CACHE)).isEqualTo("Redis");
        assertThat(names.name(check)).isEqualTo("Redis (root)");
    }

    @Test
    void usersTellApartThoseOfOneUnitAndNeverChangeTheProduct() {
        List<String> found = serve(IntStream.of(111, 112, 2001)
                .mapToObj(uid -> new Instance("Redis", "supervisor.service", uid))
                .toArray(Instance[]::new));
        assertThat(found).containsExactly("Redis (user nginx)", "Redis (postgres)", "Redis (uid 2001)");
        assertThat(found).allSatisfy(name -> {
            assertThat(Product.ofProgram(name)).contains(Product.REDIS);
            assertThat(Product.listedAs(name)).contains(Product.REDIS);
        });
        assertThat(Product.ofProgram("shop (postgres)")).isEmpty();
        assertThat(Product.ofProgram("shop/redis (PostgreSQL)")).contains(Product.POSTGRESQL);
    }

    @Test
    void unitsWithTheSameDistinctionStillGetTwoNames() {
        assertThat(serve(CACHE, new Instance("Redis", "redis-cache.service", 110)))
                .containsExactly("Redis (cache)", "Redis (cache 2)");
    }

    @Test
    void aStreamOfTransientUnitsStaysWithinTheLimitAndRenamesNothingThatRuns() {
        serve(CACHE, QUEUE);
        Instance[] many = IntStream.range(0, 2 * InstanceNames.QUALIFIED_MAX)
                .mapToObj(number -> new Instance("Redis", "run-u" + number + ".service", 0))
                .toArray(Instance[]::new);
        many[0] = CACHE;
        assertThat(serve(many))
                .startsWith("Redis (cache)")
                .filteredOn(name -> name.contains("("))
                .hasSizeLessThanOrEqualTo(InstanceNames.QUALIFIED_MAX);
        assertThat(serve(CACHE, STANDARD)).first().isEqualTo("Redis (cache)");
    }
}
