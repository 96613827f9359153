package io.gossamer.cluster.platform;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The Debian package of a release, which that release's own script packs. */
@NullMarked
public enum ReleasedDeb {
    V0_7(PreviousRelease.V0_7, "349229be");

    private final PreviousRelease release;
    private final String commit;

    ReleasedDeb(PreviousRelease release, String commit) {
        this.release = release;
        this.commit = commit;
    }

    /** A shell script that leaves the package in a new directory. */
    public String script(Path directory) throws IOException {
        return "install -D -m 644 -t '%s' '%s'"
                .formatted(directory, Packages.releasedDeb(ClusterTest.checkout(), commit, release.home()));
    }
}
