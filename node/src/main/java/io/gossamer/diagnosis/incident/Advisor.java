package io.gossamer.diagnosis.incident;

import io.gossamer.proto.CauseSuspect;
import java.util.Optional;

/** Gives an incident a second opinion. It never blocks, and what it says has no part in tracking or paging. */
public interface Advisor {
    /** @param incident its key */
    Optional<CauseSuspect.Opinion> opinion(String incident, CauseSuspect cause);
}
