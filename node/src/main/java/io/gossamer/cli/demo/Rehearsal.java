package io.gossamer.cli.demo;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The start script prepares the daemon's classes for this Java, once on a host. That takes half a minute of two cores, and would be
 * counted as the time in which five daemons find each other. So the demo has it done before the first one starts.
 */
final class Rehearsal implements AutoCloseable {
    private static final int SILENT_SECONDS = 1;
    private static final int STOP_SECONDS_MAX = 5;
    /** The shell adds the number of the signal that ended it. */
    private static final int SIGNALLED = 128;

    private final Process script;

    private Rehearsal(Process script) {
        this.script = script;
    }

    /** Ends by itself at once where all is prepared, or cannot be. */
    static Rehearsal begin(String script) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(List.of(script, "agent"));
        builder.environment().put("GOSSAMER_CDS", "train"); // without it, the script would start a daemon
        return new Rehearsal(builder.redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD)
                .start());
    }

    /** Says what it waits for, if that takes a while. */
    void await(Narrator narrator) {
        try {
            if (!script.waitFor(SILENT_SECONDS, TimeUnit.SECONDS)) {
                narrator.act("Prepare the daemon's class archive for this Java version.");
                script.waitFor();
            }
            if (script.exitValue() > SIGNALLED) {
                TimeUnit.SECONDS.sleep(1); // Ctrl-C ends all of us, the script first
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** The script ends what it waits for, and tidies up. */
    @Override
    public void close() {
        script.destroy();
        try {
            if (!script.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
                script.descendants().forEach(ProcessHandle::destroyForcibly);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
