package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.text.ErrorMeaning;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Product;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Follows calls that were seen to fail: by an error in the reply, in a handshake, or by a connection that the server closed. */
final class FailedCalls implements EntityRule {
    @Override
    public String statement() {
        return "A server that fails its calls is at fault, unless it only rejects a caller that has just changed.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {
        return scene.pointers(entity, Kind.TURNED_AWAY, Kind.REJECTED, Kind.BAD_STATUS)
                .map(pointer -> {
                    Fault shown = pointer.fault(mechanism(pointer.seen(), isOutside(pointer.callee(), scene)));
                    // The alerts of TLS 1.3 are encrypted, so only another client can tell why the connections end.
                    Optional<Observation> certificate =
                            scene.topology.pointingAt(pointer.callee(), Kind.CERTIFICATE).stream()
                                    .filter(seen -> scene.isNew(seen)
                                            && pointer.seen().is(Kind.REJECTED)
                                            && !isQuotation(pointer.seen()))
                                    .findFirst();
                    if (certificate.isPresent()) {
                        return pointer.to(Fault.of(pointer.callee(), Mechanism.CERTIFICATE, certificate.get()));
                    }
                    if (pointer.seen().is(Kind.REJECTED)
                            && scene.trigger(entity).isPresent()
                            && scene.trigger(pointer.callee()).isEmpty()) {
                        return pointer.to(shown.blaming(entity));
                    }
                    if (pointer.seen().is(Kind.BAD_STATUS)
                            && scene.trigger(entity).isEmpty()
                            && callsNothing(pointer.callee(), scene)) {
                        return pointer.to(pointer.fault(Mechanism.ERROR), Fault::convinces);
                    }
                    // The server's log tells more only if it names something that is behind the reply.
                    return pointer.to(
                            shown,
                            deeper -> !shown.convinces()
                                    ? !deeper.is(Mechanism.FAILING)
                                            || deeper.path().size() > 1
                                    : deeper.convinces()
                                            && !deeper.is(Mechanism.CHANGED)
                                            && (!(isQuotation(pointer.seen()) || shown.is(Mechanism.CERTIFICATE))
                                                    || !deeper.is(Mechanism.ERROR)
                                                    || deeper.path().size() > 1));
                });
    }

    private static boolean isQuotation(Observation seen) {
        return seen.quotation().endsWith("\"");
    }

    /** Such a server has no other's fault to pass on. Its host's stray calls do not count if they go outside, or if calls are measured there. */
    private static boolean callsNothing(Entity server, Scene scene) {
        return server.is(Entity.Kind.INSTANCE)
                && server.role() != Product.Role.PROXY
                && server.role() != Product.Role.WEB_SERVER
                && scene.isSampled(server)
                && scene.topology.sureReach(List.of(server)).size() == 1
                && (scene.has(Entity.host(server.node()), Kind.MEASURED)
                        || scene.topology.calledBy(server).stream().allMatch(callee -> isOutside(callee, scene)));
    }

    private static boolean isOutside(Entity callee, Scene scene) {
        return callee.is(Entity.Kind.ENDPOINT) && scene.topology.hostOf(callee).isEmpty();
    }

    /** A bare status may pass on another server's fault. Outside the mesh, nothing more can be seen. */
    private static Mechanism mechanism(Observation seen, boolean outside) {
        if (seen.is(Kind.BAD_STATUS)) {
            return !outside
                    ? Mechanism.FAILING
                    : seen.quotation().contains("status 429") ? Mechanism.LIMIT : Mechanism.ERROR;
        }
        if (!isQuotation(seen) && seen.quotation().contains("certificate")) {
            return Mechanism.CERTIFICATE;
        }
        return ErrorMeaning.isAny(seen.quotation(), ErrorMeaning.MEMORY, ErrorMeaning.LIMIT)
                ? Mechanism.LIMIT
                : Mechanism.ERROR;
    }
}
