package io.gossamer.storage.archive;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.model.NodeId;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.storage.database.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The last known name, zone and tags of every node and target, by id. Thread-safe. */
public final class Catalog {
    final Table table;

    Catalog(Table table) {
        this.table = table;
    }

    /** Writes only if the entry has changed. */
    public void put(SeriesEnd end) throws StorageException {
        NodeId id = NodeId.parse(end.getId());
        if (!get(id).equals(end)) {
            table.put(id.bytes(), end.toByteArray());
        }
    }

    /** An id that was never recorded is named by its first digits. */
    public SeriesEnd get(NodeId id) throws StorageException {
        return table.get(id.bytes())
                .flatMap(Catalog::parse)
                .orElseGet(() -> SeriesEnd.newBuilder()
                        .setId(id.toString())
                        .setName(id.shortText())
                        .build());
    }

    public List<SeriesEnd> find(Predicate<SeriesEnd> wanted) throws StorageException {
        List<SeriesEnd> found = new ArrayList<>();
        table.scan(new byte[0], (key, value) -> {
            parse(value).filter(wanted).ifPresent(found::add);
            return true;
        });
        return found;
    }

    static Optional<SeriesEnd> parse(byte[] value) {
        try {
            return Optional.of(SeriesEnd.parseFrom(value));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }
}
