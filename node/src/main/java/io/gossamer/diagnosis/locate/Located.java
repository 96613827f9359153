package io.gossamer.diagnosis.locate;

import io.gossamer.diagnosis.checks.Situation;
import io.gossamer.proto.MeshSnapshot.Component;
import java.util.Optional;
import java.util.Set;

/**
 * Where the trail of an outage leads.
 *
 * @param reached the components that no healthy call separates from the victim
 */
public record Located(Situation situation, Optional<Reason> reason, Set<Component> reached) {}
