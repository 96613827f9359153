package io.gossamer.core.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class HostAuthoritiesTest {
    @Test
    void theBundleReplacesTheRuntimesAuthoritiesButNotThoseOfTheHostsJava(@TempDir Path work) throws Exception {
        X509Certificate[] ofJvm = trusted(null);
        String bundle = Files.writeString(work.resolve("ca.crt"), "# A comment\n" + Pem.encode(ofJvm[0]))
                .toString();

        assertThat(trusted(HostAuthorities.read(bundle, false))).containsExactly(ofJvm[0]);
        assertThat(trusted(HostAuthorities.read(bundle, true))).containsExactlyInAnyOrder(ofJvm);
    }

    @Test
    void anUnusableBundleLeavesThoseOfTheJvm(@TempDir Path work) throws Exception {
        assertThat(trusted(HostAuthorities.read(work.resolve("missing").toString(), false)))
                .containsExactlyInAnyOrder(trusted(null));
    }

    private static X509Certificate[] trusted(@Nullable KeyStore store) throws GeneralSecurityException {
        return ((X509TrustManager) HostAuthorities.unless(store).getTrustManagers()[0]).getAcceptedIssuers();
    }
}
