package io.gossamer.cluster.notify;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jsmpp.SMPPConstant;
import org.jsmpp.bean.OptionalParameter;
import org.jsmpp.bean.SubmitSm;
import org.jsmpp.extra.ProcessRequestException;
import org.jsmpp.session.BindRequest;
import org.jsmpp.session.SMPPServerSession;
import org.jsmpp.session.ServerMessageReceiverListener;
import org.jsmpp.session.SubmitSmResult;
import org.jsmpp.session.connection.socket.SocketConnection;
import org.jsmpp.util.MessageId;

/** jSMPP's SMSC on loopback. It accepts the password {@code secret}. */
final class SmppServer implements AutoCloseable {
    final List<SubmitSm> received = new CopyOnWriteArrayList<>();

    /** The status of the reply to each segment. */
    volatile ToIntFunction<SubmitSm> status = sms -> SMPPConstant.STAT_ESME_ROK;

    private final ServerSocket listener;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    SmppServer() throws IOException {
        this(new ServerSocket());
    }

    SmppServer(ServerSocket unbound) throws IOException {
        listener = unbound;
        listener.bind(new InetSocketAddress("127.0.0.1", 0));
        var unused = threads.submit(this::accept);
    }

    private Void accept() throws Exception {
        Socket socket = listener.accept();
        var unused = threads.submit(this::accept);
        // Only submit_sm matters among the listener's many methods.
        Object handler = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ServerMessageReceiverListener.class},
                (proxy, method, arguments) -> arguments[0] instanceof SubmitSm sms && receive(sms)
                        ? new SubmitSmResult(new MessageId("1"), new OptionalParameter[0])
                        : null);
        BindRequest bind = new SMPPServerSession(
                        new SocketConnection(socket), null, (ServerMessageReceiverListener) handler, null, 1, 100)
                .waitForBind(60_000);
        if (bind.getPassword().equals("secret")) {
            bind.accept("smsc");
        } else {
            bind.reject(SMPPConstant.STAT_ESME_RINVPASWD);
        }
        return null;
    }

    private boolean receive(SubmitSm sms) throws ProcessRequestException {
        int code = status.applyAsInt(sms);
        if (code != SMPPConstant.STAT_ESME_ROK) {
            throw new ProcessRequestException("rejected", code);
        }
        return received.add(sms);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** All segments to a number, joined. Letters and digits are the same in GSM-7 and ASCII. */
    String text(String number) {
        return received.stream()
                .filter(sms -> sms.getDestAddress().equals(number))
                .map(sms -> {
                    int header = sms.isUdhi() ? 6 : 0;
                    return new String(
                            sms.getShortMessage(),
                            header,
                            sms.getShortMessage().length - header,
                            sms.getDataCoding() == 8 ? StandardCharsets.UTF_16BE : StandardCharsets.US_ASCII);
                })
                .collect(Collectors.joining());
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
