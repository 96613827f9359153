package io.gossamer.notify.sms;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.SentParts;
import io.gossamer.notify.receiver.TcpServer;
import io.gossamer.notify.receiver.TrustedCas;
import io.gossamer.text.Url;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jsmpp.SMPPConstant;
import org.jsmpp.bean.BindType;
import org.jsmpp.bean.ESMClass;
import org.jsmpp.bean.NumberingPlanIndicator;
import org.jsmpp.bean.RawDataCoding;
import org.jsmpp.bean.RegisteredDelivery;
import org.jsmpp.bean.TypeOfNumber;
import org.jsmpp.extra.NegativeResponseException;
import org.jsmpp.session.BindParameter;
import org.jsmpp.session.SMPPSession;
import org.jsmpp.session.connection.socket.SocketConnection;

/** Binds to an SMSC as an SMPP 3.4 transmitter for each SMS. Alerts are too rare to keep a session open. */
final class SmppGateway implements SmsGateway {
    static final ConfigKey<Url> SMPP = ConfigKey.field("smpp", ReceiverSettings.serverUrl("smpp", "smpps"));
    static final ConfigKey<String> SYSTEM_TYPE =
            ConfigKey.field("system_type", Scalars.text("up to 12 ASCII characters", "[ -~]{0,12}"));

    private static final int HAS_USER_DATA_HEADER = 0x40;
    private static final byte CODING_DEFAULT = 0;
    private static final byte CODING_UCS2 = 8;
    private static final byte UNSET = 0;

    /** Statuses that concern the number or the message itself. */
    private static final Set<Integer> PERMANENT = Set.of(
            SMPPConstant.STAT_ESME_RINVDSTADR,
            SMPPConstant.STAT_ESME_RINVDSTTON,
            SMPPConstant.STAT_ESME_RINVDSTNPI,
            SMPPConstant.STAT_ESME_RINVMSGLEN,
            SMPPConstant.STAT_ESME_RX_P_APPN,
            SMPPConstant.STAT_ESME_RX_R_APPN);

    private static final Set<Integer> THROTTLED =
            Set.of(SMPPConstant.STAT_ESME_RTHROTTLED, SMPPConstant.STAT_ESME_RMSGQFUL);
    private static final Duration THROTTLE_PAUSE = Duration.ofSeconds(1);
    private static final int THROTTLE_PAUSES_MAX = 2;

    private final SentParts accepted = new SentParts();
    private final TcpServer server;
    private final boolean tls;
    private final TrustedCas trust;
    private final BindParameter bind;
    private final String from;

    SmppGateway(ReceiverSettings settings, String from) throws WrongValueException {
        this.from = from;
        tls = settings.get(SMPP).scheme().equals("smpps");
        trust = TrustedCas.of(settings);
        server = TcpServer.of(settings.get(SMPP), tls ? 3550 : 2775, settings.get(ReceiverSettings.TIMEOUT));
        bind = new BindParameter(
                BindType.BIND_TX,
                limited(settings, ReceiverSettings.USERNAME, 15),
                limited(settings, ReceiverSettings.PASSWORD, 8),
                settings.find(SYSTEM_TYPE).orElse(""),
                TypeOfNumber.UNKNOWN,
                NumberingPlanIndicator.UNKNOWN,
                null);
    }

    private static String limited(ReceiverSettings settings, ConfigKey<String> key, int lengthMax)
            throws WrongValueException {
        if (settings.get(key).length() > lengthMax) {
            throw settings.values().error(key, "SMPP 3.4 allows at most " + lengthMax + " characters");
        }
        return settings.get(key);
    }

    /** One session at a time, because an SMSC limits the binds of an account. A retry sends only the segments that are missing. */
    @Override
    public synchronized Delivery send(String to, SmsText text) throws Exception {
        String key = to + "\n" + text.text();
        Map<String, Delivery> segments = accepted.take(key);
        try {
            return send(to, text, segments);
        } finally {
            if (!segments.isEmpty()) {
                accepted.keep(key, segments);
            }
        }
    }

    /** Leaves in {@code segments} those that a retry must skip. */
    private Delivery send(String to, SmsText text, Map<String, Delivery> segments) throws Exception {
        try (Socket socket = tls ? server.connect(trust.context()) : server.connect()) {
            SMPPSession session = new SMPPSession((host, port) -> new SocketConnection(socket));
            try {
                session.setTransactionTimer(server.timeout().toMillis());
                session.connectAndBind(
                        server.host(), server.port(), bind, server.timeout().toMillis());
                for (int i = segments.size(); i < text.segments().size(); i++) {
                    submitPatiently(session, to, text, i);
                    segments.put(Integer.toString(i), new Delivery.Delivered());
                }
                segments.clear();
                return new Delivery.Delivered();
            } catch (NegativeResponseException negative) {
                String error = "the SMSC answered: " + negative.getMessage();
                if (!PERMANENT.contains(negative.getCommandStatus())) {
                    return Delivery.failed(error);
                }
                segments.clear();
                return new Delivery.Refused(error);
            } finally {
                session.unbindAndClose();
            }
        }
    }

    private void submitPatiently(SMPPSession session, String to, SmsText text, int i) throws Exception {
        for (int pauses = 0; ; pauses++) {
            try {
                session.submitShortMessage(
                        "",
                        type(from),
                        plan(from),
                        from.replace("+", ""),
                        type(to),
                        plan(to),
                        to.replace("+", ""),
                        new ESMClass(text.segments().size() > 1 ? HAS_USER_DATA_HEADER : 0),
                        UNSET,
                        UNSET,
                        null,
                        null,
                        new RegisteredDelivery(),
                        UNSET,
                        new RawDataCoding(text.unicode() ? CODING_UCS2 : CODING_DEFAULT),
                        UNSET,
                        text.encode(i, (byte) text.text().hashCode()));
                return;
            } catch (NegativeResponseException negative) {
                if (!THROTTLED.contains(negative.getCommandStatus()) || pauses == THROTTLE_PAUSES_MAX) {
                    throw negative;
                }
                Thread.sleep(THROTTLE_PAUSE.toMillis());
            }
        }
    }

    private static TypeOfNumber type(String address) {
        if (address.startsWith("+")) {
            return TypeOfNumber.INTERNATIONAL;
        }
        return address.matches("\\d*") ? TypeOfNumber.UNKNOWN : TypeOfNumber.ALPHANUMERIC;
    }

    private static NumberingPlanIndicator plan(String address) {
        return type(address) == TypeOfNumber.ALPHANUMERIC
                ? NumberingPlanIndicator.UNKNOWN
                : NumberingPlanIndicator.ISDN;
    }
}
