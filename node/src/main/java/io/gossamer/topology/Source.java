package io.gossamer.topology;

/** Turns one kind of data into edges and observations. It knows nothing of how causes are ranked. */
public interface Source {
    /** Adds what exists, and what has been unusual since the onset. It may read local storage, but must not wait for the network. */
    void observe(Inquiry inquiry, Facts facts);
}
