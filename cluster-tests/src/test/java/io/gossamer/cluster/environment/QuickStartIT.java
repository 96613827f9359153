package io.gossamer.cluster.environment;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.platform.Packages;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The installation without root and the tour work as written, from each kind of download. */
@NeedsRoot
@Tag("soak")
class QuickStartIT {
    @Test
    void fromThePlatformsTarball() throws Exception {
        PackagesIT.needPackages();
        Path tarball = Packages.TARBALL.in(ClusterTest.checkout());

        String install = QuickStart.withoutRoot().get(0);
        try (QuickStart user = new QuickStart("install -m 644 '" + tarball + "' /mnt/home", install)) {
            user.followInstallation();
            user.followTour();
            user.killAHostAndAwaitThePage();
        }
    }

    /** Builds the last commit offline, with a copy of the local Maven repository. The hosts share the clone, to build it only once. */
    @Test
    void fromAGitUrl(@TempDir Path clone) throws Exception {
        String repository = System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository");
        String setup = """
                git clone -q --bare 'file://%s' /mnt/home/origin.git
                mkdir /mnt/upper /mnt/work /mnt/repository /mnt/home/.m2
                mount -t overlay overlay -o 'lowerdir=%s,upperdir=/mnt/upper,workdir=/mnt/work' /mnt/repository
                find /mnt/repository -name _remote.repositories -delete
                find /mnt/repository -type d -exec chown 65534 {} +
                echo '<settings><offline>true</offline><localRepository>/mnt/repository</localRepository></settings>' >/mnt/home/.m2/settings.xml
                mkdir /mnt/home/gossamer
                mount --bind '%s' /mnt/home/gossamer
                chown -R 65534 /mnt/home
                """.formatted(ClusterTest.checkout(), repository, clone);
        String install = """
                [ -d gossamer/.git ] || git clone -q file:///mnt/home/origin.git gossamer
                export PATH=$PWD/gossamer:$PATH
                MAVEN_OPTS=-Duser.home=/mnt/home gossamer version""";
        try (QuickStart user = new QuickStart(setup, install)) {
            user.followInstallation();
            user.killAHostAndAwaitThePage();
        }
    }
}
