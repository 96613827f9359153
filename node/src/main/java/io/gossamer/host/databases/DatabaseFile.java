package io.gossamer.host.databases;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.core.identity.AtomicFile;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.proto.Database;
import io.gossamer.proto.DatabasesReply;
import java.nio.file.Path;
import java.util.List;

/** Keeps the sockets and names of the connected databases across restarts. Blocks. */
final class DatabaseFile {
    private final AtomicFile file;

    DatabaseFile(Path dataDirectory) {
        file = new AtomicFile(dataDirectory.resolve("databases"));
    }

    List<Database> load() throws DataDirectoryException, InvalidProtocolBufferException {
        return DatabasesReply.parseFrom(file.read().orElse(new byte[0])).getDatabasesList();
    }

    void save(List<Database> databases) throws DataDirectoryException {
        DatabasesReply.Builder content = DatabasesReply.newBuilder();
        databases.forEach(each ->
                content.addDatabasesBuilder().setSocket(each.getSocket()).setName(each.getName()));
        file.write(content.build().toByteArray());
    }
}
