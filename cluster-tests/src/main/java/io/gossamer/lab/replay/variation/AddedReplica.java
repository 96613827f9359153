package io.gossamer.lab.replay.variation;

import com.google.protobuf.ByteString;
import io.gossamer.lab.replay.RecordedRun;
import io.gossamer.lab.stock.OutageJudge;
import io.gossamer.lab.stock.Recording.Frame;
import io.gossamer.lab.stock.Truth;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.topology.Product;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds a copy of one application host, which takes half of that host's work and shares its faults. */
final class AddedReplica {
    private final String host;
    private final String copy;
    private final String address;
    private final String copyAddress;
    private final UnaryOperator<String> toCopy;
    private final List<Frame> frames = new ArrayList<>();

    private AddedReplica(Truth truth, String host, Inventory inventory, Random random) {
        this.host = host;
        copy = Renaming.newName(random);
        address = Objects.requireNonNull(truth.hosts().get(host));
        copyAddress = address.replaceFirst("[0-9a-f]+$", "99");
        Map<String, String> names = new TreeMap<>(Map.of(host, copy, address, copyAddress));
        inventory.instanceIds.forEach(id -> names.put(id, Renaming.newName(random)));
        toCopy = Renaming.replacing(names);
    }

    static Trial of(RecordedRun run, Random random) {
        List<Map.Entry<String, Inventory>> hosts =
                new ArrayList<>(Inventory.byHost(run).entrySet());
        Collections.shuffle(hosts, random);
        Map.Entry<String, Inventory> chosen = Collections.min(
                hosts,
                Map.Entry.comparingByValue(Comparator.comparing((Inventory each) -> each.has(Product.Role.STORE))
                        .thenComparing(each -> each.senders.isEmpty())
                        .thenComparing(each -> each.has(Product.Role.PROXY))));
        return new AddedReplica(run.truth(), chosen.getKey(), chosen.getValue(), random).addTo(run);
    }

    private Trial addTo(RecordedRun run) {
        run.frames().forEach(this::add);
        Map<String, String> hosts = new TreeMap<>(run.truth().hosts());
        hosts.put(copy, copyAddress);
        List<Truth.Scenario> scenarios = run.truth().scenarios().stream()
                .map(each -> each.withAnswer(
                        each.guilty(),
                        each.trigger(),
                        Stream.concat(
                                        each.alike().stream(),
                                        each.alike().stream().map(toCopy))
                                .distinct()
                                .toList(),
                        each.never()))
                .toList();
        // A copy would not share a fault of the host itself or of its link.
        return new Trial(
                "a copy of " + host,
                run.with(hosts, scenarios, frames),
                each -> !OutageJudge.mentions(String.join(" ", each.guilty()), host));
    }

    private void add(Frame frame) {
        EvidenceFrame evidence = Frames.evidence(frame);
        List<Telemetry> records = Frames.records(frame);
        if (!records.isEmpty()) {
            records.stream()
                    .collect(Collectors.partitioningBy(AddedReplica::moves))
                    .forEach((moves, half) -> {
                        if (!half.isEmpty()) {
                            Frame part = Frames.like(frame, frame.atMs(), half);
                            frames.add(moves ? Frames.withTexts(part, toCopy) : part);
                        }
                    });
        } else if (evidence.hasLeader()) {
            List<AlertRecord> alerts =
                    Frames.evidence(Frames.withTexts(frame, toCopy)).getLeader().getHostAlertsList().stream()
                            .filter(alert ->
                                    alert.getLabelsOrDefault("node", "").equals(copy))
                            .toList();
            frames.add(Frames.withLeader(frame, leader -> leader.addAllHostAlerts(alerts)));
        } else if (frame.node().equals(host)) {
            frames.add(frame);
            frames.add(Frames.withTexts(frame, toCopy));
        } else if (evidence.hasSockets()) {
            EvidenceFrame.Builder both = evidence.toBuilder();
            evidence.getSockets().getFlowsList().stream()
                    .filter(flow -> flow.getAddress().equals(address))
                    .forEach(flow ->
                            both.getSocketsBuilder().addFlows(flow.toBuilder().setAddress(copyAddress)));
            frames.add(Frames.of(frame.atMs(), frame.node(), both));
        } else {
            frames.add(frame);
        }
    }

    /** A trace moves as a whole. So do the log lines of one second, since nothing else ties them to their requests. */
    private static boolean moves(Telemetry record) {
        ByteString trace = Frames.traceOf(record);
        return (trace.isEmpty() ? Frames.startNanos(record) / 1_000_000_000 : trace.byteAt(trace.size() - 1)) % 2 == 0;
    }
}
