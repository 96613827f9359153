package io.gossamer.calls.protocol;

/** Walks the captured part of a BSON document. An element is given by the offset of its type, and is -1 if there is none. */
final class Bson {
    private static final int DOUBLE = 1;
    private static final int INT32 = 16;
    private static final int INT64 = 18;
    private static final int BOOLEAN = 8;

    /** The size of a document without elements. */
    static final int EMPTY_BYTES = 5;

    private Bson() {}

    /** Little-endian. It is -1 if it is not captured. */
    static int int32(Segment data, int at) {
        return Integer.reverseBytes((int) data.u32(at));
    }

    static long int64(Segment data, int at) {
        return data.u32(at + 4) < 0 ? -1 : Long.reverseBytes(data.u32(at) << 32 | data.u32(at + 4));
    }

    static int first(Segment data, int document) {
        return document < 0 ? -1 : orNone(data, document + 4);
    }

    private static int orNone(Segment data, int element) {
        return element >= 0 && data.u8(element) > 0 && data.find('\0', element + 1) < data.captured() ? element : -1;
    }

    static boolean isNamed(Segment data, int element, String name) {
        return data.has(element + 1, name) && data.u8(element + 1 + name.length()) == 0;
    }

    static int value(Segment data, int element) {
        return element < 0 ? -1 : data.find('\0', element + 1) + 1;
    }

    static int next(Segment data, int element) {
        int value = value(data, element);
        int length = int32(data, value);
        boolean sized = length >= 0 && length < data.captured();
        int size = switch (data.u8(element)) {
            case DOUBLE, 9, 17, INT64 -> 8;
            case 2, 13, 14 -> sized ? 4 + length : -1;
            case 3, 4 -> sized ? length : -1;
            case 5 -> sized ? 5 + length : -1;
            case 6, 10 -> 0;
            case 7 -> 12;
            case BOOLEAN -> 1;
            case INT32 -> 4;
            case 19 -> 16;
            default -> -1;
        };
        return size < 0 ? -1 : orNone(data, value + size);
    }

    static int find(Segment data, int document, String name) {
        int element = first(data, document);
        while (element >= 0 && !isNamed(data, element, name)) {
            element = next(data, element);
        }
        return element;
    }

    /** The offset of the document or the array with this name, or -1. */
    static int child(Segment data, int document, String name) {
        return value(data, find(data, document, name));
    }

    /** The value of a number or a boolean, or -1. */
    static long number(Segment data, int element) {
        int value = value(data, element);
        return switch (data.u8(element)) {
            case DOUBLE -> int64(data, value) == -1 ? -1 : (long) Double.longBitsToDouble(int64(data, value));
            case INT32 -> int32(data, value);
            case INT64 -> int64(data, value);
            case BOOLEAN -> data.u8(value);
            default -> -1;
        };
    }
}
