package io.gossamer.diagnosis.spans;

/**
 * Identifies comparable observations.
 *
 * @param service that recorded them; for a call, the caller
 * @param peer for a call, what it goes to; otherwise {@link Place#NONE}
 */
record SeriesKey(Signal signal, Place service, String operation, Place peer) {
    static SeriesKey of(Signal signal, SampledSpan span) {
        return new SeriesKey(signal, span.place(), span.operation, Place.NONE);
    }

    static SeriesKey ofCall(SampledSpan call, Place callee) {
        return new SeriesKey(Signal.CALL_TIME, call.place(), call.operation + "\n" + call.peer.detail(), callee);
    }

    static SeriesKey ofTransit(Place caller, Place callee) {
        return new SeriesKey(Signal.TRANSIT, caller, "", callee);
    }
}
