package io.gossamer.config;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Which changes of a configuration a running daemon cannot take on, by the keys that stand in the file. */
public final class Restart {
    private Restart() {}

    /** In the file's order; empty when a reload is enough. */
    public static List<String> neededFor(GossamerConfig wanted, GossamerConfig before) {
        List<String> keys = new ArrayList<>();
        add(keys, "node.name", wanted.node().name(), before.node().name());
        add(keys, "node.data_dir", wanted.node().dataDir(), before.node().dataDir());
        GossamerConfig.Network network = wanted.network();
        add(keys, "network.cluster", network.cluster(), before.network().cluster());
        add(keys, "network.secret", network.secret(), before.network().secret());
        add(keys, "network.bind", network.bind(), before.network().bind());
        add(keys, "network.advertise", network.advertise(), before.network().advertise());
        add(keys, "network.ports", network.ports(), before.network().ports());
        add(keys, "membership", wanted.membership(), before.membership());
        add(keys, "probe", withoutAuthentication(wanted.probe()), withoutAuthentication(before.probe()));
        add(keys, "history", wanted.history(), before.history());
        keys.remove("history.retention"); // the archive applies it on reload
        add(keys, "raft", wanted.raft(), before.raft());
        GossamerConfig.Api api = wanted.api();
        add(keys, "api.fanout_timeout", api.fanoutTimeout(), before.api().fanoutTimeout());
        add(keys, "api.allowed_origins", api.allowedOrigins(), before.api().allowedOrigins());
        add(keys, "api.link_metrics", api.linkMetrics(), before.api().linkMetrics());
        add(keys, "debug", wanted.debug(), before.debug());
        keys.addAll(wanted.features().needingRestart(before.features()));
        return keys;
    }

    /** A section is gone into: its records are named as its keys are. */
    private static void add(List<String> keys, String key, Object wanted, Object before) {
        boolean isSection =
                ConfigSchema.keys().stream().noneMatch(each -> each.path().equals(key));
        if (wanted.equals(before)) {
            return;
        }
        if (!isSection || !(wanted instanceof Record)) {
            keys.add(key);
            return;
        }
        for (RecordComponent part : wanted.getClass().getRecordComponents()) {
            add(keys, key + "." + keyOf(part.getName()), value(part, wanted), value(part, before));
        }
    }

    /** The record says the unit, the file has it with the value. */
    private static String keyOf(String part) {
        return part.replaceAll("Bytes$", "").replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    }

    private static Object value(RecordComponent part, Object of) {
        try {
            return part.getAccessor().invoke(of);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible); // the records of a configuration are public
        }
    }

    private static GossamerConfig.Probe withoutAuthentication(GossamerConfig.Probe probe) {
        return new GossamerConfig.Probe(
                probe.period(),
                probe.timeout(),
                probe.fullMeshMax(),
                probe.degreeMax(),
                probe.degradedLossRatio(),
                probe.window(),
                probe.kernelStamps(),
                probe.dscp(),
                probe.classes(),
                GossamerConfig.Authentication.OFF,
                probe.budgetKbps());
    }
}
