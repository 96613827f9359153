package io.gossamer.cluster.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Cli;
import io.gossamer.cluster.ClusterTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients are generated with the distribution's protoc, which is years older than the build's. */
@Tag("extended")
class DebianProtocIT {
    @Test
    void compilesEveryProtoFile(@TempDir Path out) throws IOException {
        Path root = ClusterTest.checkout().resolve("protocol/src/main/proto");
        try (Stream<Path> files = Files.walk(root)) {
            Cli.program(Stream.concat(
                            Stream.of("protoc", "-I" + root, "--python_out=" + out),
                            files.map(Path::toString).filter(file -> file.endsWith(".proto")))
                    .toArray(String[]::new));
        }
        assertThat(out.resolve("gossamer/v1/query_pb2.py")).isNotEmptyFile();
    }
}
