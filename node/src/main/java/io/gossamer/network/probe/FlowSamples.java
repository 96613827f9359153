package io.gossamer.network.probe;

import io.gossamer.network.measure.Transit;
import io.gossamer.network.probe.loop.ProbeWire;
import io.gossamer.network.probe.pace.BoostProbes;
import java.util.ArrayList;
import java.util.List;

/** Collects what happened to each probe of a link on its way out, by flow (source port). Pure; one thread. */
public final class FlowSamples {
    public static final int FLOWS = ProbeWire.PORTS;
    /** A longer gap is an outage, which says nothing about single flows. */
    private static final int GAP_MAX = 2 * FLOWS;

    private static final int SAMPLES_MAX = 1024;

    private List<Sample> samples = new ArrayList<>();
    private int lastSequence;
    private long lastReflectorSequence = -1;

    /** One probe; {@code lost} means that it did not reach the peer, and {@code extra} that it was sent because of an earlier loss. */
    public record Sample(int flow, boolean lost, Transit transit, boolean extra) {}

    /** Records extra probes. */
    void extra(BoostProbes.Settled settled) {
        // As for regular ones: if only some arrived, there is no telling which.
        if (settled.lostForward() == 0
                || settled.lostForward() == settled.lost().size()) {
            settled.lost().forEach(number -> add(number, settled.lostForward() > 0, Transit.UNKNOWN, true));
        }
        add(settled.number(), false, Transit.UNKNOWN, true);
    }

    /** Records a reply. The reflector's own count, negative if it keeps none, tells whether the probes missing before it arrived. */
    public void answered(int sequence, long reflectorSequence, Transit transit) {
        int missing = sequence - lastSequence - 1;
        if (lastReflectorSequence >= 0) {
            if (missing < 0) {
                return;
            }
            long arrived = reflectorSequence - lastReflectorSequence - 1;
            // If only some arrived, there is no telling which.
            if (missing <= GAP_MAX && (arrived == 0 || arrived == missing)) {
                for (int i = 1; i <= missing; i++) {
                    add(lastSequence + i, arrived == 0, Transit.UNKNOWN, false);
                }
            }
        }
        add(sequence, false, transit, false);
        lastSequence = sequence;
        lastReflectorSequence = reflectorSequence;
    }

    private void add(int sequence, boolean lost, Transit transit, boolean extra) {
        if (samples.size() < SAMPLES_MAX) {
            samples.add(new Sample(Math.floorMod(sequence, FLOWS), lost, transit, extra));
        }
    }

    /** Hands over the samples since the last call. */
    public List<Sample> take() {
        List<Sample> taken = samples;
        samples = new ArrayList<>();
        return taken;
    }
}
