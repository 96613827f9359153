package io.gossamer.telemetry.ingest;

import io.gossamer.core.rpc.Caller;
import io.gossamer.storage.trace.Origin;

/** Adds what this node knows of a sender to the resource of its spans and logs. Called on the ingest thread. */
public interface OriginEnricher {
    Origin enrich(Origin origin, Caller sender);
}
