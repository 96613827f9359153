package io.gossamer.telemetry.query;

import com.google.protobuf.ByteString;
import java.io.OutputStream;

/** The body of a reply, charged to its read's budget as it grows. */
public final class ChargedBuffer extends OutputStream {
    private final ByteString.Output chunks = ByteString.newOutput();
    private final ReadBudget budget;

    public ChargedBuffer(ReadBudget budget) {
        this.budget = budget;
    }

    @Override
    public void write(int value) {
        budget.charge(2);
        chunks.write(value);
    }

    /** Each byte is charged twice, because {@link #toByteArray} copies it. */
    @Override
    public void write(byte[] bytes, int offset, int length) {
        budget.charge(2L * length);
        chunks.write(bytes, offset, length);
    }

    public byte[] toByteArray() {
        return chunks.toByteString().toByteArray();
    }
}
