package io.gossamer.core.os.libc;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Zeroed memory outside the heap, in the host's byte order; it lives as long as this object. */
public record NativeBlock(ByteBuffer bytes, long address) {
    public static NativeBlock of(int length) {
        ByteBuffer bytes = ByteBuffer.allocateDirect(length).order(ByteOrder.nativeOrder());
        return new NativeBlock(bytes, Pointer.nativeValue(Native.getDirectBufferPointer(bytes)));
    }
}
