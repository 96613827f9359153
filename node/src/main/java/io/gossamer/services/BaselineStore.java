package io.gossamer.services;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.proto.ServiceBaseline;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.topology.ServiceId;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the services' baselines in the trace store, so that a restart during a slowdown does not make it the usual level. */
final class BaselineStore {
    private static final Logger LOG = LoggerFactory.getLogger(BaselineStore.class);
    private static final String PREFIX = "baseline/";

    private BaselineStore() {}

    static List<ServiceBaseline> load(TraceStore store) throws StorageException {
        List<ServiceBaseline> baselines = new ArrayList<>();
        for (String stored : store.state(PREFIX).values()) {
            try {
                baselines.add(ServiceBaseline.parseFrom(Base64.getDecoder().decode(stored)));
            } catch (InvalidProtocolBufferException | IllegalArgumentException damaged) {
                LOG.warn("Failed to read a service's baseline; it will be learned again: {}", damaged.getMessage());
            }
        }
        return baselines;
    }

    /** A baseline without a time is deleted. */
    static void save(TraceStore store, List<ServiceBaseline> baselines) throws StorageException {
        for (ServiceBaseline baseline : baselines) {
            store.putState(
                    PREFIX
                            + new ServiceId(baseline.getService(), baseline.getEnvironment(), baseline.getNamespace())
                                    .key(),
                    baseline.getSeenUnixMillis() == 0
                            ? null
                            : Base64.getEncoder().encodeToString(baseline.toByteArray()));
        }
    }
}
