package io.gossamer.diagnosis.locate;

/** The kinds of evidence for a fault, from the weakest to the strongest. */
public enum Proof {
    SYMPTOM("only its failed requests"),
    WARNING("a warning"),
    STRAIN("a strain that may be an effect"),
    TIMING("its timing"),
    ERROR("a new error"),
    WAIT("callers that wait"),
    LIMIT("an exhausted resource"),
    CONNECTION("connections that fail"),
    STATE("the state of a process or host"),
    REQUESTS("the traces of the bad requests");

    public final String phrase;

    Proof(String phrase) {
        this.phrase = phrase;
    }

    /** From 0. */
    @SuppressWarnings("EnumOrdinal") // They are declared in order of strength.
    public int rank() {
        return ordinal();
    }

    public boolean isAtLeast(Proof other) {
        return compareTo(other) >= 0;
    }
}
