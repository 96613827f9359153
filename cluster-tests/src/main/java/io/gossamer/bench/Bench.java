package io.gossamer.bench;

import io.gossamer.bench.accuracy.LabAccuracyBench;
import io.gossamer.bench.accuracy.StampAccuracyBench;
import io.gossamer.bench.accuracy.StressBench;
import io.gossamer.bench.analysis.AnalysisMemoryBench;
import io.gossamer.bench.analysis.LocalisationBench;
import io.gossamer.bench.analysis.RttSeriesBench;
import io.gossamer.bench.analysis.VirtualLabBench;
import io.gossamer.bench.blame.BlameBench;
import io.gossamer.bench.daemon.AgedBench;
import io.gossamer.bench.daemon.CallsHelperBench;
import io.gossamer.bench.daemon.ConnectBench;
import io.gossamer.bench.daemon.DepartureBench;
import io.gossamer.bench.daemon.DockerHelperBench;
import io.gossamer.bench.daemon.FailoverBench;
import io.gossamer.bench.daemon.FootprintBench;
import io.gossamer.bench.daemon.HostWatchBench;
import io.gossamer.bench.daemon.InstallBench;
import io.gossamer.bench.daemon.InterfacesBench;
import io.gossamer.bench.daemon.KubernetesBench;
import io.gossamer.bench.daemon.LargeMeshBench;
import io.gossamer.bench.daemon.LeaderOf500Bench;
import io.gossamer.bench.daemon.LogSearchBench;
import io.gossamer.bench.daemon.LogStormBench;
import io.gossamer.bench.daemon.ManyHoldersBench;
import io.gossamer.bench.daemon.MembersLatencyBench;
import io.gossamer.bench.daemon.ProgramCrashBench;
import io.gossamer.bench.daemon.RulesBench;
import io.gossamer.bench.daemon.SerfBench;
import io.gossamer.bench.daemon.StartOrdersBench;
import io.gossamer.bench.daemon.TlsCostBench;
import io.gossamer.bench.daemon.WebUiBench;
import io.gossamer.bench.daemon.WorkingHostBench;
import io.gossamer.bench.history.HistoryBench;
import io.gossamer.bench.life.LongLifeBench;
import io.gossamer.bench.measure.CapacityBench;
import io.gossamer.bench.measure.DirectionBench;
import io.gossamer.bench.measure.LabSwitchBench;
import io.gossamer.bench.measure.PassiveBench;
import io.gossamer.bench.measure.TargetsBench;
import io.gossamer.bench.metrics.MetricsBench;
import io.gossamer.bench.metrics.MirrorBench;
import io.gossamer.bench.metrics.RemoteWriteBench;
import io.gossamer.bench.notify.AlertStormBench;
import io.gossamer.bench.notify.ConfigApplyBench;
import io.gossamer.bench.notify.OutboxCrashBench;
import io.gossamer.bench.protocol.CoordinateBench;
import io.gossamer.bench.protocol.FlightBench;
import io.gossamer.bench.protocol.FlightReplayBench;
import io.gossamer.bench.protocol.SealBench;
import io.gossamer.bench.protocol.SignatureBench;
import io.gossamer.bench.release.ReleaseCommand;
import io.gossamer.bench.release.VerifyTimeBench;
import io.gossamer.bench.report.Call;
import io.gossamer.bench.sim.CrashBench;
import io.gossamer.bench.sim.FaultsBench;
import io.gossamer.bench.sim.HeapBench;
import io.gossamer.bench.sim.JoinBench;
import io.gossamer.bench.sim.LiarBench;
import io.gossamer.bench.sim.LinkFaultBench;
import io.gossamer.bench.sim.LossBench;
import io.gossamer.bench.sim.PartitionBench;
import io.gossamer.bench.sim.RelapseBench;
import io.gossamer.bench.sim.ReleaseBench;
import io.gossamer.bench.sim.RollingBench;
import io.gossamer.bench.sim.SpreadBench;
import io.gossamer.bench.sim.StallBench;
import io.gossamer.bench.sim.SteadyBench;
import io.gossamer.bench.sim.SybilBench;
import io.gossamer.bench.traces.CrashSoak;
import io.gossamer.bench.traces.DirectorySimulation;
import io.gossamer.bench.traces.ExportBench;
import io.gossamer.bench.traces.OverloadSoak;
import io.gossamer.bench.traces.RedactionBench;
import io.gossamer.bench.traces.RootCauseBench;
import io.gossamer.bench.traces.TracesBench;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The entry of {@code cluster-tests/bench ID [--n N] [--seeds K] [--seed0 S]}: runs one measurement, prints a table and, as
 * its last line, one JSON object; exit code 1 where the bar is missed, 2 on a wrong call, 3 if the measurement failed.
 */
public final class Bench {
    /** Of all measurements; each one's comment says which it takes. */
    private static final Set<String> OPTIONS = new TreeSet<>(List.of(
            ("against aged blocked bridge connections crashes cut faults file gap grid how invariants kills limit loops loss"
                            + " millis minutes mute n only order percent plan rate rounds run-limit seconds seed seed0 seeds settle shrink"
                            + " streams trials updates well without")
                    .split(" ")));

    private Bench() {}

    /** One measurement; true when its bar is met. */
    interface Measurement {
        boolean run(Call call) throws Exception;
    }

    static Map<String, Measurement> measurements() {
        Map<String, Measurement> all = new LinkedHashMap<>();
        all.put("start-orders", StartOrdersBench::run);
        all.put("footprint", FootprintBench::run);
        all.put("working-host", WorkingHostBench::run);
        all.put("failover", FailoverBench::run);
        all.put("departure", DepartureBench::run);
        all.put("verify-time", VerifyTimeBench::run);
        all.put("redaction", call -> RedactionBench.run());
        all.put("tls-cost", TlsCostBench::run);
        all.put("alert-storm", AlertStormBench::run);
        all.put("config-apply", ConfigApplyBench::run);
        all.put("outbox-crashes", OutboxCrashBench::run);
        all.put("connects", ConnectBench::run);
        all.put("members-latency", MembersLatencyBench::run);
        all.put("leader-of-500", LeaderOf500Bench::run);
        all.put("large-mesh", LargeMeshBench::run);
        all.put("web-ui", WebUiBench::run);
        all.put("many-holders", ManyHoldersBench::run);
        all.put("signatures", SignatureBench::run);
        all.put("host-watch", HostWatchBench::discovery);
        all.put("host-logs", HostWatchBench::logs);
        all.put("kubernetes", KubernetesBench::run);
        all.put("install", InstallBench::run);
        all.put("docker-helper", DockerHelperBench::run);
        all.put("calls-helper", CallsHelperBench::run);
        all.put("long-life", LongLifeBench::run);
        all.put("aged", AgedBench::run);
        all.put("interfaces", InterfacesBench::run);
        all.put("log-search", LogSearchBench::run);
        all.put("log-storm", LogStormBench::run);
        all.put("program-crash", ProgramCrashBench::run);
        all.put("rules", RulesBench::run);
        all.put("history", HistoryBench::run);
        all.put("metrics", MetricsBench::run);
        all.put("mirror", MirrorBench::run);
        all.put("remote-write", RemoteWriteBench::run);
        all.put("seals", SealBench::run);
        all.put("traces", TracesBench::run);
        all.put("root-cause", RootCauseBench::run);
        all.put("trace-lookup", DirectorySimulation::run);
        all.put("traces-crash", CrashSoak::run);
        all.put("traces-export", ExportBench::run);
        all.put("traces-overload", OverloadSoak::run);
        all.put("lab-switch", LabSwitchBench::run);
        all.put("serf-head-to-head", SerfBench::run);
        all.put("targets", TargetsBench::run);
        all.put("D1", CrashBench::run);
        all.put("D2", RelapseBench::run);
        all.put("F2", LossBench::run);
        all.put("C1", SpreadBench::run);
        all.put("C2", PartitionBench::run);
        all.put("B1", SteadyBench::run);
        all.put("F1", StallBench::run);
        all.put("F3", LinkFaultBench::run);
        all.put("F4", ReleaseBench::run);
        all.put("C3", JoinBench::run);
        all.put("C4", RollingBench::run);
        all.put("S1", HeapBench::run);
        all.put("X1", LiarBench::run);
        all.put("X2", SybilBench::run);
        all.put("faults", FaultsBench::run);
        all.put("replay", FaultsBench::replay);
        all.put("V1", CoordinateBench::run);
        all.put("flight-recorder", FlightBench::run);
        all.put("flight-replay", FlightReplayBench::run);
        all.put("capacity", CapacityBench::run);
        all.put("blame", BlameBench::run);
        all.put("passive", PassiveBench::run);
        all.put("rtt-series", RttSeriesBench::run);
        all.put("localisation", LocalisationBench::run);
        all.put("virtual-lab", VirtualLabBench::run);
        all.put("analysis-memory", AnalysisMemoryBench::run);
        all.put("direction", DirectionBench::run);
        all.put(
                "stamp-accuracy",
                call -> StampAccuracyBench.run(call.launcher(), call.number("rounds", 5), call.number("seconds", 30)));
        all.put(
                "lab-accuracy",
                call -> LabAccuracyBench.run(call.launcher(), call.number("rounds", 5), call.number("seconds", 20)));
        all.put(
                "stress",
                call -> StressBench.run(
                        call.launcher(),
                        new StressBench.Plan(
                                call.number("n", 4),
                                call.number("loops", 8),
                                call.number("percent", 40) / 100.0,
                                call.number("minutes", 60))));
        return all;
    }

    /** Each with a value, and known to some measurement: what is mistyped would else be measured with the default. */
    static Map<String, String> options(List<String> arguments) {
        Map<String, String> options = new TreeMap<>();
        for (int i = 0; i < arguments.size(); i += 2) {
            String name = arguments.get(i).replaceFirst("^--", "");
            if (!arguments.get(i).startsWith("--") || !OPTIONS.contains(name)) {
                throw new IllegalArgumentException(
                        "unknown option '" + arguments.get(i) + "'; valid options: " + OPTIONS);
            }
            if (i + 1 == arguments.size()) {
                throw new IllegalArgumentException("--" + name + " requires a value");
            }
            options.put(name, arguments.get(i + 1));
        }
        return options;
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments.length > 0 && arguments[0].equals("release")) {
            System.exit(ReleaseCommand.run(Path.of(""), List.of(arguments).subList(1, arguments.length)));
        }
        Map<String, Measurement> all = measurements();
        if (arguments.length == 0 || !all.containsKey(arguments[0])) {
            System.err.println(
                    "usage: cluster-tests/bench ID [--n N] [--rounds R]; ID is release, or one of " + all.keySet());
            System.exit(2);
        }
        Path launcher = Path.of(System.getProperty("gossamer.launcher", "node/target/gossamer/bin/gossamer"));
        if (!Files.isExecutable(launcher)) {
            System.err.println("no distribution at " + launcher + ": run ./gossamer version once, which builds it");
            System.exit(2);
        }
        try {
            Map<String, String> options = options(List.of(arguments).subList(1, arguments.length));
            System.exit(all.get(arguments[0]).run(new Call(options, launcher.toAbsolutePath())) ? 0 : 1);
        } catch (IllegalArgumentException wrong) {
            System.err.println(arguments[0] + ": " + wrong.getMessage());
            System.exit(2);
        } catch (Exception | AssertionError failure) {
            // Exit, since a thread that the measurement left behind could keep the JVM alive.
            failure.printStackTrace();
            System.exit(3);
        }
    }
}
