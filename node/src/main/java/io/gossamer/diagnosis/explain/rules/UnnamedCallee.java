package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import java.util.Optional;

/** Keeps a message such as "EOF" or "connection refused" from convicting the program that logs it. */
final class UnnamedCallee implements Doubt {
    @Override
    public String statement() {
        return "A program that says only that a call went wrong may be a victim, unless it has changed.";
    }

    @Override
    public Optional<String> doubt(Fault fault, Scene scene) {
        return fault.is(Mechanism.ERROR)
                        && scene.isOfUnnamedCall(fault.proof())
                        && scene.trigger(fault.culprit()).isEmpty()
                        && !scene.site.calledBy(fault.culprit()).isEmpty()
                ? Optional.of("its message is about a call, and names no server")
                : Optional.empty();
    }
}
