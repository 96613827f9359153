package io.gossamer.tracing.query;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The services that have sent spans in a range, and the programs whose logs have counted requests or jobs. */
@NullMarked
public record RequestSources(Set<String> traced, List<LoggedProgram> logged) {}
