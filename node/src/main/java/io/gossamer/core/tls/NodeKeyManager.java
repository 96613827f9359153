package io.gossamer.core.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Chooses the certificate at each handshake by the requested server name, which serves as the alias. */
final class NodeKeyManager extends X509ExtendedKeyManager {
    private static final String UNNAMED = "unnamed";

    private final Function<String, CertifiedKey> byName;

    NodeKeyManager(Function<String, CertifiedKey> byName) {
        this.byName = byName;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        if (engine.getHandshakeSession() instanceof ExtendedSSLSession session
                && !session.getRequestedServerNames().isEmpty()
                && session.getRequestedServerNames().get(0) instanceof SNIHostName name) {
            return ifSuitable(name.getAsciiName(), keyType);
        }
        return ifSuitable(UNNAMED, keyType);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
        return ifSuitable(TlsNames.PEER, keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return ifSuitable(UNNAMED, keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return ifSuitable(TlsNames.PEER, keyTypes);
    }

    private @Nullable String ifSuitable(String alias, String... keyTypes) {
        return List.of(keyTypes).contains(getPrivateKey(alias).getAlgorithm()) ? alias : null;
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return new String[] {UNNAMED};
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return new String[] {TlsNames.PEER};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return byName.apply(alias).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return byName.apply(alias).key();
    }
}
