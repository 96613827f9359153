package io.gossamer.core.rpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;

/** Puts a signed-in person's name into the {@code by} field of a change, so that nobody who uses single sign-on can give another. */
final class Authorship {
    private Authorship() {}

    /** A token may serve a whole team, so its caller keeps the name that it sent, and gets the token's only if it sent none. */
    @SuppressWarnings("unchecked") // built by the builder of the same type
    static <Q extends Message> Q signed(Q request, Caller caller) {
        FieldDescriptor by = request.getDescriptorForType().findFieldByName("by");
        if (by == null || by.isRepeated() || by.getType() != FieldDescriptor.Type.STRING) {
            return request;
        }
        return caller.person()
                .or(() -> caller.tokenName().filter(name -> request.getField(by).equals("")))
                .map(name -> (Q) request.toBuilder().setField(by, name).build())
                .orElse(request);
    }
}
