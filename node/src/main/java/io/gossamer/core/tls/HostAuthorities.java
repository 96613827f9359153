package io.gossamer.core.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The certificate authorities that are trusted where none are configured. A package's own runtime does not know those of the host, so the
 * start script names the host's PEM bundle, and its Java trust store if it has one.
 */
@NullMarked
public final class HostAuthorities {
    private HostAuthorities() {}

    /** Read on first use, because the list is long. */
    private static final class Loaded {
        static final @Nullable KeyStore STORE =
                read(System.getProperty("gossamer.ca.bundle"), System.getProperty("javax.net.ssl.trustStore") != null);
    }

    /** Trusts the given store, or the host's authorities if that is null. */
    public static TrustManagerFactory unless(@Nullable KeyStore configured) throws GeneralSecurityException {
        return trust(configured == null ? Loaded.STORE : configured);
    }

    /** Null stands for the JVM's own authorities. */
    static @Nullable KeyStore read(@Nullable String bundle, boolean withThoseOfJvm) {
        if (bundle == null) {
            return null;
        }
        try {
            List<Certificate> all = new ArrayList<>(Pem.certificates(Path.of(bundle)));
            if (withThoseOfJvm) {
                all.addAll(List.of(((X509TrustManager) trust(null).getTrustManagers()[0]).getAcceptedIssuers()));
            }
            return storeOf(all);
        } catch (IOException | GeneralSecurityException unusable) {
            LoggerFactory.getLogger(HostAuthorities.class)
                    .warn("Failed to read the host's certificate authorities; using Java's: {}", unusable.getMessage());
            return null;
        }
    }

    public static KeyStore storeOf(List<? extends Certificate> certificates)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (Certificate certificate : certificates) {
            store.setCertificateEntry("ca" + store.size(), certificate);
        }
        return store;
    }

    private static TrustManagerFactory trust(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return factory;
    }
}
