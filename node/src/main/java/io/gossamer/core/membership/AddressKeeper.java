package io.gossamer.core.membership;

import io.gossamer.config.GossamerConfig;
import io.gossamer.core.environment.OwnAddress;
import io.gossamer.core.events.EventLog;
import io.gossamer.model.NodeProfile;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An address that this node found out by itself and that no interface carries any more is replaced. */
final class AddressKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(AddressKeeper.class);

    private final Supplier<GossamerConfig> config;
    private final Supplier<OwnProfile> profile;
    private final PeerPersistence persistence;
    private final EventLog events;
    private final Consumer<NodeProfile> publish;
    private volatile boolean noAddressSaid;

    /** @param publish has the others told of a profile with another address */
    AddressKeeper(
            Supplier<GossamerConfig> config,
            Supplier<OwnProfile> profile,
            PeerPersistence persistence,
            EventLog events,
            Consumer<NodeProfile> publish) {
        this.config = config;
        this.profile = profile;
        this.persistence = persistence;
        this.events = events;
        this.publish = publish;
    }

    /** False: there is another to be found. */
    boolean isStillHere() {
        boolean here = OwnAddress.isStillHere(profile.get().get().host());
        if (here) {
            noAddressSaid = false;
        }
        return here;
    }

    /** Such an address may have been chosen before the host's network was up. */
    boolean isHostOnly() {
        return OwnAddress.isHostOnly(profile.get().get().host());
    }

    OwnAddress.Choice choose() throws IOException {
        return OwnAddress.find(config.get().network(), persistence.savedAddress(), persistence.peersToCall());
    }

    /**
     * Of what this node found out by itself, that is; the loopback of a host that had no network at the start is replaced, too.
     * While there is no other the old one stays: it may come back, and loopback or a container bridge means something else to
     * everybody. Blocking (name look-up).
     */
    void find() {
        GossamerConfig.Network network = config.get().network();
        OwnProfile own = profile.get();
        if (network.advertise().filter(host -> !OwnAddress.isLoopback(host)).isPresent()) {
            return;
        }
        boolean isLocal = OwnAddress.isLoopback(own.get().host());
        try {
            String found = choose().address();
            if (OwnAddress.isLoopback(found) || (OwnAddress.isHostOnly(found) && !isHostOnly())) {
                sayNoAddress(own, isLocal);
            } else if (!found.equals(own.get().host())) {
                events.add(
                        "node.moved",
                        own.get().name(),
                        isLocal
                                ? "network is available: its address is " + found
                                : "its address changed from " + own.get().host() + " to " + found);
                publish.accept(own.atHost(found));
            }
        } catch (IOException noAddress) {
            LOG.debug("Failed to read local addresses", noAddress);
            sayNoAddress(own, isLocal);
        }
    }

    private void sayNoAddress(OwnProfile own, boolean isLocal) {
        if (!isLocal && !noAddressSaid) {
            noAddressSaid = true;
            events.add(
                    "node.no_address",
                    own.get().name(),
                    "its address " + own.get().host() + " is gone and this host has no other; waiting for one");
        }
    }
}
