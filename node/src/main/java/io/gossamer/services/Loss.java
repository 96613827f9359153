package io.gossamer.services;

/**
 * How much of a service's work is lost at present. Both degrees run from 0 to 1: the share of one operation's requests, or twice the share of
 * all requests, whichever is larger.
 *
 * @param certain the degree that the counts prove
 * @param lasting the degree that they prove for at least two minutes
 * @param operation the one that has most of the failures; empty if there is none, or if it is nearly all that the service does
 * @param operationShare of that operation's requests
 * @param recedes whether the newest requests fare better, as they do just after a repair
 */
public record Loss(double certain, double lasting, String operation, double operationShare, boolean recedes) {
    /** The loss of a share of all requests. */
    static Loss ofService(double certainShare, double lastingShare) {
        return new Loss(Math.min(1, 2 * certainShare), Math.min(1, 2 * lastingShare), "", 0, false);
    }

    Loss receding(boolean now) {
        return new Loss(certain, lasting, operation, operationShare, now);
    }
}
