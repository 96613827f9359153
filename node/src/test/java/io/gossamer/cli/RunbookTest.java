package io.gossamer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.detect.Runbook;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.proto.CauseSuspect;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunbookTest {
    private static CauseSuspect suspect(String program, String mechanism) {
        CauseSuspect.Builder suspect = CauseSuspect.newBuilder()
                .setKind("program")
                .setIdentity(program + " on h1")
                .setMechanism(mechanism)
                .setService("shop")
                .addNodes("h1");
        suspect.getOnsetBuilder().setSeconds(1_900_000_000);
        return suspect.build();
    }

    private static List<String> wordsOf(String command) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", "printf '%s\\n' " + command).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    @ParameterizedTest
    @EnumSource(Mechanism.class)
    void eachMechanismHasAnEntryAndCommands(Mechanism mechanism) throws IOException {
        assertThat(Files.readString(Path.of("../docs/runbook.md"))).contains("`" + mechanism.label() + "`");
        assertThat(Runbook.commands(suspect("Redis (cache)", mechanism.label())))
                .hasSize(2);
    }

    @Test
    void aNameIsOneWordOfTheShell() throws IOException {
        String name = "it's $(echo x); `echo y` *";

        assertThat(wordsOf(Runbook.commands(suspect(name, "no_answer")).get(0)))
                .containsExactly("gossamer", "calls", name, "--since", "2030-03-17T17:41:40Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--at=elsewhere", "@/etc/passwd", "a\nb", "a\u001b[2J", "shortened…"})
    void aNameThatCouldMeanSomethingElseIsLeftOut(String name) {
        assertThat(Runbook.commands(suspect(name, "no_answer")))
                .first()
                .isEqualTo("gossamer programs h1 --connections");
    }

    @Test
    void anAlertWithoutACauseGoesByItsLabels() {
        assertThat(Runbook.commands("workload_crash_loop", Map.of("namespace", "shop", "workload", "cart"), 0))
                .containsExactly("gossamer workloads shop/cart");
        assertThat(Runbook.commands("host_disk_full", Map.of("node", "h1"), 0))
                .containsExactly("gossamer host h1", "gossamer programs h1 --connections");
    }
}
