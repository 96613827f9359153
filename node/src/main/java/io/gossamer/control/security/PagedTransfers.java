package io.gossamer.control.security;

import com.google.protobuf.Message;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.BackupRequest;
import java.util.LinkedHashSet;
import java.util.Set;

/** Recognises the later pages of a backup or restore. The first page is audited, so an interrupted transfer has an entry too. Thread-safe. */
final class PagedTransfers {
    private static final int REMEMBERED_MAX = 64;

    private final Set<String> started = new LinkedHashSet<>();

    /** Whether the request successfully continues a transfer that this client has started. */
    synchronized boolean continues(String client, Message request, boolean failed) {
        if (!(request instanceof BackupRequest || request instanceof BackupPage)) {
            return false;
        }
        boolean first =
                request instanceof BackupRequest backup && backup.getCursor().isEmpty();
        boolean last =
                request instanceof BackupPage page && page.getNextCursor().isEmpty();
        String transfer = request.getDescriptorForType().getName() + " " + client;
        boolean known = started.remove(transfer);
        if (!last && !failed) {
            started.add(transfer);
        }
        if (started.size() > REMEMBERED_MAX) {
            started.remove(started.iterator().next());
        }
        return known && !first && !failed;
    }
}
