package io.gossamer.notify.receiver;

import io.gossamer.text.Url;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** The server of a protocol other than HTTP. */
public record TcpServer(String host, int port, Duration timeout) {
    public static TcpServer of(Url url, int defaultPort, Duration timeout) {
        return new TcpServer(url.host(), url.port() > 0 ? url.port() : defaultPort, timeout);
    }

    /** Nothing has been sent yet, so giving up early causes no duplicate. */
    public int connectMillis() {
        return (int) Math.min(timeout.toMillis(), 10_000);
    }

    /** Tries each address of the host. The timeout also applies to reads. */
    public Socket connect() throws IOException {
        String cause = "";
        for (InetAddress address : InetAddress.getAllByName(host)) {
            Socket socket = new Socket();
            try {
                socket.setSoTimeout((int) timeout.toMillis());
                socket.connect(new InetSocketAddress(address, port), connectMillis());
                return socket;
            } catch (IOException failed) {
                socket.close();
                cause = failed.getMessage();
            }
        }
        throw new IOException("cannot connect to " + host + ":" + port + ": " + cause);
    }

    /** Verifies the certificate and the host name. */
    public Socket connect(SSLContext tls) throws IOException {
        SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(connect(), host, port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        try {
            socket.startHandshake();
            return socket;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }
}
