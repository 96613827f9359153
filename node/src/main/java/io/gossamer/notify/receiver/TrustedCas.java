package io.gossamer.notify.receiver;

import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.core.tls.HostAuthorities;
import io.gossamer.core.tls.Pem;
import io.gossamer.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The authorities that a receiver trusts: those of its {@code ca_file}, or else the host's. */
public final class TrustedCas {
    private final ClientTls http;
    private final @Nullable KeyStore store;

    private TrustedCas(ClientTls http, @Nullable KeyStore store) {
        this.http = http;
        this.store = store;
    }

    public static TrustedCas of(ReceiverSettings settings) throws WrongValueException {
        Optional<Path> file = settings.find(ReceiverSettings.CA_FILE);
        if (file.isEmpty()) {
            return new TrustedCas(ClientTls.SYSTEM, null);
        }
        try {
            String pem = TextFiles.read(file.get()).strip() + "\n";
            ClientTls http = ClientTls.of(pem, "", "", true);
            return new TrustedCas(http, HostAuthorities.storeOf(Pem.certificates(file.get())));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException unusable) {
            throw settings.values()
                    .error(ReceiverSettings.CA_FILE, "cannot read " + file.get() + ": " + unusable.getMessage());
        }
    }

    public ClientTls http() {
        return http;
    }

    /** For protocols on blocking sockets. */
    public SSLContext context() throws GeneralSecurityException {
        TrustManagerFactory trust = HostAuthorities.unless(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
