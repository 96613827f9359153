package io.gossamer.telemetry.ingest;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.IngestStatusReply;
import io.gossamer.proto.ServiceStorage;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.ServiceUsage;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.text.Escape;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Adds to the ingest status who uses the store's space and names. */
public final class StorageReport {
    private static final int SERVICES_MAX = 20;
    private static final int NAMES_WARNING = 1_000;

    private StorageReport() {}

    public static IngestStatusReply of(TraceStore store) throws StorageException {
        IngestStatusReply.Builder status = IngestStatusReply.newBuilder();
        for (Tier tier : Tier.values()) {
            for (ServiceUsage usage : store.usageByService(tier, SERVICES_MAX)) {
                ServiceStorage.Builder row = status.addStorageBuilder()
                        .setService(usage.service())
                        .setKept(tier == Tier.KEPT)
                        .setDiskBytes(usage.diskBytes());
                if (usage.oldestMillis() > 0) {
                    row.setOldestReceived(Timestamps.fromMillis(usage.oldestMillis()));
                }
            }
        }
        Map<String, Set<String>> operations = new TreeMap<>();
        store.names()
                .forEach(name -> operations
                        .computeIfAbsent(name.service(), absent -> new HashSet<>())
                        .add(name.operation()));
        operations.forEach((service, names) -> {
            if (names.size() > NAMES_WARNING) {
                status.addWarnings(
                        Escape.truncate(service, 60) + " has at least " + names.size()
                                + " span names, so its statistics may group some as (other); move ids from names to attributes");
            }
        });
        return status.build();
    }
}
