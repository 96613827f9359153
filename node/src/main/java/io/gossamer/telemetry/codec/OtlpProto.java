package io.gossamer.telemetry.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Parses OTLP protobuf with the generated classes, adding limits and the repair of invalid UTF-8, for which they refuse a whole batch. */
public final class OtlpProto {

    private OtlpProto() {}

    /** Reads a request body into an empty builder. */
    public static void read(byte[] body, Message.Builder into) throws IOException {
        read(
                ByteBuffer.wrap(body),
                into,
                body.length > DecodeBudget.SMALL_BODY_BYTES ? new DecodeBudget() : DecodeBudget.unlimited(),
                0);
    }

    /** Reads a message that is nested {@code depth} levels deep in its request. */
    static <B extends Message.Builder> B read(ByteBuffer body, B into, DecodeBudget budget, int depth)
            throws IOException {
        Descriptor type = into.getDescriptorForType();
        if (budget.isLimited()) {
            count(CodedInputStream.newInstance(body), type, budget, depth);
        }
        try {
            parse(CodedInputStream.newInstance(body), into, depth);
        } catch (InvalidProtocolBufferException e) {
            if (!String.valueOf(e.getMessage()).contains("UTF-8")) {
                throw e;
            }
            parse(repair(CodedInputStream.newInstance(body), type, depth).newCodedInput(), into.clear(), depth);
        }
        return into;
    }

    private static void parse(CodedInputStream in, Message.Builder into, int depth) throws IOException {
        in.setRecursionLimit(DecodeBudget.DEPTH_MAX - depth);
        into.mergeFrom(in);
        in.checkLastTagWas(0);
    }

    private static void count(CodedInputStream in, Descriptor type, DecodeBudget budget, int depth) throws IOException {
        DecodeBudget.checkDepth(depth);
        budget.spend(1);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field != null && isDelimited(tag) && field.getType() == FieldDescriptor.Type.MESSAGE) {
                int outer = in.pushLimit(in.readRawVarint32());
                count(in, field.getMessageType(), budget, depth + 1);
                in.popLimit(outer);
                continue;
            }
            int start = in.getTotalBytesRead();
            in.skipField(tag);
            int bytes = in.getTotalBytesRead() - start;
            if (field != null && field.isPackable() && isDelimited(tag)) {
                budget.spend(bytes / 4);
            } else if (field == null
                    || field.isRepeated()
                    || WireFormat.getTagWireType(tag) != field.getLiteType().getWireType()) {
                budget.spend(WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_START_GROUP ? 2 * bytes : 4);
            }
        }
    }

    private static ByteString repair(CodedInputStream in, Descriptor type, int depth) throws IOException {
        DecodeBudget.checkDepth(depth);
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, 64);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = isDelimited(tag) ? type.findFieldByNumber(WireFormat.getTagFieldNumber(tag)) : null;
            if (field != null && field.getType() == FieldDescriptor.Type.STRING) {
                out.writeString(field.getNumber(), in.readString());
            } else if (field != null && field.getType() == FieldDescriptor.Type.MESSAGE) {
                int outer = in.pushLimit(in.readRawVarint32());
                out.writeBytes(field.getNumber(), repair(in, field.getMessageType(), depth + 1));
                in.popLimit(outer);
            } else {
                UnknownFieldSet.Builder verbatim = UnknownFieldSet.newBuilder();
                if (!verbatim.mergeFieldFrom(tag, in)) {
                    throw new InvalidProtocolBufferException("unexpected end-group tag");
                }
                verbatim.build().writeTo(out);
            }
        }
        out.flush();
        return bytes.toByteString();
    }

    private static boolean isDelimited(int tag) {
        return WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }
}
