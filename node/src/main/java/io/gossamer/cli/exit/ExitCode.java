package io.gossamer.cli.exit;

/** Every exit code of the command line. */
public enum ExitCode {
    OK(0, "success"),
    NO(1, "negative result: unhealthy, check failed or not found"),
    USAGE(2, "invalid command line or input"),
    NO_DAEMON(3, "daemon unreachable, or the mesh has no leader"),
    REFUSED(4, "request rejected by the daemon"),
    TIMED_OUT(5, "timed out"),
    NOT_STARTED(6, "invalid configuration, or the daemon failed to start"),
    FAILED(7, "any other error");

    private final int code;
    private final String meaning;

    ExitCode(int code, String meaning) {
        this.code = code;
        this.meaning = meaning;
    }

    public int code() {
        return code;
    }

    public String meaning() {
        return meaning;
    }
}
