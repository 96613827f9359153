package io.gossamer.lab.replay.variation;

import io.gossamer.lab.replay.RecordedRun;
import io.gossamer.lab.stock.OutageJudge;
import io.gossamer.lab.stock.Recording.Frame;
import io.gossamer.lab.stock.Truth;
import io.gossamer.proto.SocketSample;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.topology.Product;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What ran on a host at any time of a recording. */
final class Inventory {
    /** Programs and the services of spans, in lower case. */
    final Set<String> programs = new TreeSet<>();

    /** The services of spans and logs, in lower case. */
    final Set<String> senders = new TreeSet<>();

    final Set<Integer> ports = new TreeSet<>();
    final Set<String> instanceIds = new TreeSet<>();

    static Map<String, Inventory> byHost(RecordedRun run) {
        Map<String, Inventory> hosts = new TreeMap<>();
        run.frames()
                .forEach(frame -> hosts.computeIfAbsent(frame.node(), first -> new Inventory())
                        .add(frame));
        return hosts;
    }

    private void add(Frame frame) {
        for (SocketSample.Instance instance :
                Frames.evidence(frame).getSockets().getInstancesList()) {
            programs.add(instance.getName().toLowerCase(Locale.ROOT));
            instance.getListenersList().forEach(listener -> ports.add(listener.getPort()));
        }
        for (Telemetry record : Frames.records(frame)) {
            String service = record.origin().service().toLowerCase(Locale.ROOT);
            senders.add(service);
            if (record instanceof SpanRecord) {
                programs.add(service);
                instanceIds.add(Attributes.text(record.origin().resource().getAttributesList(), "service.instance.id"));
            }
        }
        instanceIds.remove("");
    }

    boolean has(Product.Role role) {
        return programs.stream()
                .flatMap(name -> Product.ofProgram(name).stream())
                .anyMatch(product -> product.role() == role);
    }

    /** Whether one of a scenario's guilty names is a program, a service or a port here. */
    boolean hasCulprit(Truth.Scenario scenario) {
        String all = programs + " " + senders + " " + ports;
        return scenario.guilty().stream().anyMatch(name -> OutageJudge.mentions(all, name));
    }
}
