package io.gossamer.mirror;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.gossamer.proto.CopyPage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** A feed of one message, which is sent again whenever it has changed. While the supplier has none, the last one stays. */
public record SnapshotFeed(String name, Duration period, Supplier<Optional<? extends Message>> current)
        implements Feed {
    @Override
    public CopyPage.Builder read(ByteString cursor) {
        CopyPage.Builder page = CopyPage.newBuilder().setNext(cursor);
        current.get().ifPresent(message -> {
            ByteString data = message.toByteString();
            ByteString digest = data.isEmpty() ? data : ByteString.copyFromUtf8(data.size() + "/" + data.hashCode());
            if (!digest.equals(cursor)) {
                page.setNext(digest).setData(data).setReplaces(true);
            }
        });
        return page;
    }
}
