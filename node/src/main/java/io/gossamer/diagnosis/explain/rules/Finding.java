package io.gossamer.diagnosis.explain.rules;

/** What a rule concludes about one entity: a fault, or that its trouble comes from something that it calls. */
sealed interface Finding permits Fault, Lead {}
