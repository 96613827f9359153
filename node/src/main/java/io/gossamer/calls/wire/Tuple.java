package io.gossamer.calls.wire;

/** The addresses and ports of a packet. It equals that of the opposite direction. As a key in a table, it must not be changed. */
final class Tuple implements Comparable<Tuple> {
    long sourceHigh;
    long sourceLow;
    long destinationHigh;
    long destinationLow;
    int sourcePort;
    int destinationPort;

    static Tuple of(Endpoint from, Endpoint to) {
        Tuple tuple = new Tuple();
        tuple.setAddresses(
                from.address().high(),
                from.address().low(),
                to.address().high(),
                to.address().low());
        tuple.setPorts(from.port(), to.port());
        return tuple;
    }

    void setAddresses(long fromHigh, long fromLow, long toHigh, long toLow) {
        sourceHigh = fromHigh;
        sourceLow = fromLow;
        destinationHigh = toHigh;
        destinationLow = toLow;
    }

    void setPorts(int from, int to) {
        sourcePort = from;
        destinationPort = to;
    }

    Tuple copy() {
        Tuple copy = new Tuple();
        copy.setAddresses(sourceHigh, sourceLow, destinationHigh, destinationLow);
        copy.setPorts(sourcePort, destinationPort);
        return copy;
    }

    /** Of two equal tuples, whether they also have the same direction. */
    boolean hasSourceOf(Tuple other) {
        return sourcePort == other.sourcePort && sourceLow == other.sourceLow && sourceHigh == other.sourceHigh;
    }

    private boolean isAscending() {
        if (sourcePort != destinationPort) {
            return sourcePort < destinationPort;
        }
        return sourceLow != destinationLow ? sourceLow < destinationLow : sourceHigh <= destinationHigh;
    }

    /** One of six numbers, in an order that does not depend on the direction. */
    private long part(int index) {
        boolean source = isAscending() == index < 3;
        return switch (index % 3) {
            case 0 -> source ? sourcePort : destinationPort;
            case 1 -> source ? sourceLow : destinationLow;
            default -> source ? sourceHigh : destinationHigh;
        };
    }

    /** Strangers choose the addresses. An order keeps a hash table fast however many of them collide. */
    @Override
    public int compareTo(Tuple other) {
        int order = 0;
        for (int i = 0; i < 6 && order == 0; i++) {
            order = Long.compare(part(i), other.part(i));
        }
        return order;
    }

    @Override
    public boolean equals(Object object) {
        if (!(object instanceof Tuple other)) {
            return false;
        }
        return hasSourceOf(other)
                ? hasDestination(other.destinationHigh, other.destinationLow, other.destinationPort)
                : hasDestination(other.sourceHigh, other.sourceLow, other.sourcePort)
                        && other.hasDestination(sourceHigh, sourceLow, sourcePort);
    }

    private boolean hasDestination(long high, long low, int port) {
        return destinationPort == port && destinationLow == low && destinationHigh == high;
    }

    @Override
    public int hashCode() {
        return mix(sourceHigh, sourceLow, sourcePort) + mix(destinationHigh, destinationLow, destinationPort);
    }

    static int mix(long high, long low, int port) {
        return (int) (((high * 31 + low) * 65_599 + port) * 0x9e37_79b9_7f4a_7c15L >>> 32);
    }
}
