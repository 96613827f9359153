package io.gossamer.cli.host;

import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.security.SecurityConfig;
import io.gossamer.core.environment.OwnAddress;
import io.gossamer.core.identity.PeersFile;
import io.gossamer.daemon.config.MeshConfigReplica;
import io.gossamer.model.Endpoint;
import io.gossamer.telemetry.config.TracingConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Keeps a node without a secret off the network, unless {@code network.allow_no_secret} is set. */
@NullMarked
final class OpenMeshGuard {
    private OpenMeshGuard() {}

    /**
     * Whether the node must listen on loopback instead of on all addresses.
     *
     * @throws CommandException if it needs other hosts, from which loopback would cut it off unnoticed
     */
    static boolean confinesToLoopback(GossamerConfig config) {
        if (!SecurityConfig.isLocalOnly(config)) {
            return false;
        }
        Optional<String> bind = config.network().bind();
        Optional<String> need = bind.isPresent()
                ? bind.filter(host -> !OwnAddress.isLoopback(host)).map(host -> "network.bind is " + host)
                : needForOtherHosts(config);
        if (need.isPresent()) {
            throw new CommandException(
                    ExitCode.NOT_STARTED,
                    "without a secret this node listens only on loopback, but " + need.get()
                            + ". Set network.secret on every node (`gossamer init` generates one for a new mesh), or set"
                            + " network.allow_no_secret to true to let any host join and read the mesh's data and credentials");
        }
        return bind.isEmpty();
    }

    private static Optional<String> needForOtherHosts(GossamerConfig config) {
        Path dataDirectory = config.node().dataDir();
        return firstRemote(config.network().join())
                .map(seed -> "network.join names " + seed)
                .or(() -> firstRemote(PeersFile.peek(dataDirectory)).map(peer -> "its mesh has a member at " + peer))
                .or(() -> config.network()
                        .advertise()
                        .filter(host -> !OwnAddress.isLoopbackEverywhere(host))
                        .map(host -> "network.advertise is " + host))
                .or(() -> Optional.of("api.allow_remote_changes is set")
                        .filter(reason -> config.api().allowRemoteChanges()))
                .or(() -> new MeshConfigReplica(dataDirectory)
                        .over(config).section(TracingConfig.SECTION).allowFrom().stream()
                                .findFirst()
                                .map(network -> "tracing.allow_from names " + network));
    }

    private static Optional<Endpoint> firstRemote(List<Endpoint> endpoints) {
        return endpoints.stream()
                .filter(endpoint -> !OwnAddress.isLoopbackEverywhere(endpoint.host()))
                .findFirst();
    }
}
