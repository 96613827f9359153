package io.gossamer.diagnosis.explain.rules;

import io.gossamer.topology.Entity;
import io.gossamer.topology.Product;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Follows every known call. A proxy only passes on what it gets; any other program may do without its callee. */
final class DependsOn implements EntityRule {
    @Override
    public String statement() {
        return "A fault of something that it calls began at the same time.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        boolean relays = entity.is(Entity.Kind.TARGET)
                || entity.role() == Product.Role.PROXY
                || !scene.topology.possibleOwners(entity).isEmpty();
        return scene.site.calledBy(entity).stream()
                .map(callee -> new Lead(
                        callee,
                        Optional.empty(),
                        relays || (entity.role() == Product.Role.WEB_SERVER && callee.role() != Product.Role.STORE)
                                ? List.of()
                                : List.of(entity.label() + " needs " + callee.label()),
                        deeper -> true,
                        Optional.empty()));
    }
}
