package io.gossamer.alerting;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.gossamer.notify.Digest;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The ids of notes and silences. The replicated state ignores a record whose id it already has. */
@NullMarked
final class RecordIds {
    private RecordIds() {}

    static String random() {
        return Digest.of(UUID.randomUUID().toString());
    }

    /** The same id for the same request, if that has a request id. One that was edited before it was sent again is another record. */
    static String of(Message request, String requestId) {
        return requestId.isEmpty() ? random() : Digest.of(TextFormat.printer().printToString(request));
    }
}
