package io.gossamer.bench.release;

/** The run cannot go on in the present conditions. The message gives the cause and the next step. */
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    Refusal(String message) {
        super(message);
    }
}
