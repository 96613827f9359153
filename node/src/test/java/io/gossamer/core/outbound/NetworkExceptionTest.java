package io.gossamer.core.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import java.net.ConnectException;
import java.security.cert.CertificateExpiredException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class NetworkExceptionTest {
    @Test
    void whoAnswersATlsGreetingInPlainWordsIsNotQuoted() {
        assertThat(NetworkException.describe(
                        new DecoderException(new NotSslRecordException("not an SSL/TLS record: 3c21444f43545950"))))
                .isEqualTo("server does not speak TLS");
    }

    @Test
    void theCauseIsFoundBehindTheOnesAroundIt() {
        SSLHandshakeException failed = new SSLHandshakeException("PKIX");
        failed.initCause(new CertificateExpiredException());
        assertThat(NetworkException.describe(failed)).isEqualTo("certificate has expired");
        assertThat(NetworkException.describe(new ConnectException("Connection refused: /127.0.0.1:1")))
                .isEqualTo("connection refused");
    }

    @Test
    void whatNobodyKnowsKeepsItsMessage() {
        assertThat(NetworkException.describe(new SSLException("no cipher in common")))
                .isEqualTo("TLS handshake failed: no cipher in common");
        assertThat(NetworkException.describe(new IllegalStateException())).isEqualTo("IllegalStateException");
    }
}
