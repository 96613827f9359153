package io.gossamer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.gossamer.proto.CallPairStats;
import io.gossamer.proto.CallsReply;
import io.gossamer.proto.ServiceStatsReply;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class CallsOutputTest {
    private static RecordingTerminal run(String method, Message reply, String... command) {
        try (InMemoryMeshServer mesh = new InMemoryMeshServer()) {
            mesh.answer(method, reply);
            RecordingTerminal run = new RecordingTerminal()
                    .interactive()
                    .with("COLUMNS", "100")
                    .with("NO_COLOR", "1")
                    .run(Stream.concat(Stream.of(command), Stream.of("--at", mesh.at()))
                            .toArray(String[]::new));
            assertThat(run.code()).as(run.err()).isZero();
            return run;
        }
    }

    private static CallPairStats.Builder pair(String caller, String callee) {
        return CallPairStats.newBuilder()
                .setCaller(caller)
                .setCallee(callee)
                .addProtocols("postgresql")
                .setCalls(3_000_000)
                .setPerSecond(10_000)
                .setFailed(1)
                .setP50Seconds(0.000_25)
                .setP95Seconds(0.0125)
                .setWaiting(3)
                .setAccuracy("estimated");
    }

    @Test
    void longNamesAndErrorsFitAHundredColumns() {
        CallsReply.Builder reply = CallsReply.newBuilder().setOmitted(150);
        for (int i = 0; i < 50; i++) {
            reply.addPairs(pair(
                            "production-eu/checkout-worker-" + i,
                            "orders-" + i + ".cluster-abcdefghijkl.eu-west-1.rds.example.com")
                    .setCommonestError(CallPairStats.Error.newBuilder()
                            .setOutcome("error")
                            .setCode("25006")
                            .setOperation("UPDATE")
                            .setCount(1)
                            .setText("cannot execute UPDATE in a read-only transaction ".repeat(4))));
        }
        String out = run("Calls", reply.build(), "calls").out();
        assertThat(out.lines()).allMatch(line -> line.length() <= 100);
        assertThat(out)
                .contains(
                        "worker-49  orders-49.",
                        "~10000",
                        "~ Estimated",
                        "150 more pairs",
                        "1 × error 25006 for UPDATE: \"cannot execute");
    }

    @Test
    void showsTheTimeWaitedAndTheMessagesOfBrokers() {
        CallsReply reply = CallsReply.newBuilder()
                .addPairs(pair("worker", "NATS")
                        .setMessagesIn(0)
                        .setMessagesOut(40)
                        .setAccuracy("exact"))
                .addPairs(pair("shop", "NATS")
                        .setWaitedPerSecond(0.42)
                        .setMessagesIn(900)
                        .setMessagesEstimated(5))
                .build();

        assertThat(run("Calls", reply, "calls").out())
                .containsPattern("P50 +P95 +WAITED +WAITING")
                .containsPattern("shop .* 420 ms +3")
                .containsPattern("MESSAGES IN +MESSAGES OUT\\s+NATS +shop +~900 +0\\s+NATS +worker +0 +40");
    }

    @Test
    void textFromTheNetworkStaysText() {
        CallsReply reply = CallsReply.newBuilder()
                .addPairs(pair("shop", "=cmd()\033[2J")
                        .setCommonestError(CallPairStats.Error.newBuilder()
                                .setOutcome("error")
                                .setText("@sum\033]0;x\007\nforged line")))
                .build();
        for (String format : List.of("table", "csv", "json")) {
            assertThat(run("Calls", reply, "calls", "-o", format).out())
                    .contains("cmd()")
                    .doesNotContain("\033", "\007");
        }
        assertThat(run("Calls", reply, "calls").out()).doesNotContain("\nforged");
        assertThat(run("Calls", reply, "calls", "-o", "csv").out()).contains(",'=cmd()", "'@sum");
    }

    @Test
    void servicesGainsItsColumnsOnlyWhereCallsAreMeasured() {
        ServiceStatsReply.Builder reply = ServiceStatsReply.newBuilder();
        reply.addServicesBuilder().setService("shop").setCount(5).addNodes("a");
        assertThat(run("ServiceStats", reply.build(), "services").out()).doesNotContain("SOURCE");
        assertThat(run("ServiceStats", reply.build(), "services", "-o", "csv").out())
                .contains(",nodes,untimed")
                .doesNotContain("measuredBy");
        assertThat(run("ServiceStats", reply.build(), "services", "-o", "json").out())
                .doesNotContain("measuredBy", "outside", "accuracy");

        reply.addServicesBuilder()
                .setService("pay.example")
                .setCount(9)
                .setMeasuredBy("packets")
                .setOutside(true)
                .setAccuracy("incomplete");
        assertThat(run("ServiceStats", reply.build(), "services").out())
                .contains("SOURCE", "≥9", "packets  outside", "≥ Incomplete");
        assertThat(run("ServiceStats", reply.build(), "services", "-o", "csv").out())
                .contains("packets,true,incomplete");
    }
}
