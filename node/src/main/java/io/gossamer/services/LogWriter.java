package io.gossamer.services;

import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.proto.SocketSample;
import io.gossamer.services.requests.LoggedRequest;

/** The program that logs a service's requests or jobs. It tells what a silence of that log means. Not thread-safe. */
final class LogWriter {
    /** The lead of the most frequent client is counted up to this, so that it follows the latest requests. */
    private static final int LEAD_MAX = 40;

    private final SampledPrograms programs;
    private String program = "";
    private boolean worker;
    private String mainClient = "";
    private int lead;
    private SocketSample atLastRequest = SocketSample.getDefaultInstance();

    LogWriter(SampledPrograms programs) {
        this.programs = programs;
    }

    void add(LoggedRequest request) {
        program = request.program();
        atLastRequest = programs.latest();
        worker = request.job().isPresent();
        mainClient = lead == 0 ? request.client() : mainClient;
        lead = mainClient.equals(request.client()) ? Math.min(LEAD_MAX, lead + 1) : lead - 1;
    }

    boolean isWorker() {
        return worker;
    }

    /** Whether it may be finishing requests or jobs without our seeing them. */
    boolean worksUnseen() {
        return programs.unread.test(program)
                && programs.state(program) != Silence.Process.PROCESS_EXITED
                && programs.state(program) != Silence.Process.PROCESS_FROZEN;
    }

    /** One client may simply have finished, as a crawler does. Many do not leave at once, so an idle server does not explain that. */
    Silence.Process state() {
        if (worker) {
            return programs.state(program);
        }
        return lead >= LEAD_MAX / 2 && programs.isIdle(program) && !programs.hasChangedSince(atLastRequest, program)
                ? Silence.Process.PROCESS_RUNNING
                : Silence.Process.PROCESS_UNKNOWN;
    }
}
