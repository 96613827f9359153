package io.gossamer.workloads.docker.helper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.workloads.model.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFileTest {
    @Test
    void withoutANewFileTheStateIsOverwrittenAsFarAsItFits(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("containers.json");
        StateFile.write(file, "{}");
        long size = Files.size(file);
        Files.createDirectory(directory.resolve("containers.new"));

        StateFile.write(file, "{\"problem\":\"" + "x".repeat(10_000) + "\"}");
        StateFile.write(file, "{\"problem\":\"short\"}");
        assertThatThrownBy(() -> StateFile.write(file, "x".repeat(20_000))).isInstanceOf(IOException.class);

        assertThat(Fields.parse(Files.readString(file)).text("problem")).isEqualTo("short");
        assertThat(file).hasSize(size);
    }
}
