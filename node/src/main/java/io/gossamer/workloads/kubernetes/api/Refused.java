package io.gossamer.workloads.kubernetes.api;

import java.io.IOException;

/** The API server answered with an error. */
final class Refused extends IOException {
    private static final long serialVersionUID = 1;

    final int status;

    Refused(int status) {
        super("the API server answered " + status
                + (status == 403 ? "; let this daemon's service account list and watch them" : ""));
        this.status = status;
    }
}
