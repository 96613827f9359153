package io.gossamer.notify.email;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.TcpServer;
import io.gossamer.notify.receiver.TrustedCas;
import io.gossamer.text.Url;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.MimeMessage;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** Connects to a mail server with Angus Mail, once per mail. */
final class SmtpClient {
    static final ConfigKey<Url> SMTP = ConfigKey.field("smtp", ReceiverSettings.serverUrl("smtp", "smtps"));
    static final ConfigKey<String> STARTTLS =
            ConfigKey.field("starttls", Scalars.word(List.of("auto", "required", "off")));

    private final Properties properties = new Properties();
    private final TrustedCas trust;
    private final @Nullable String username;
    private final @Nullable String password;

    SmtpClient(ReceiverSettings settings) throws WrongValueException {
        Url url = settings.get(SMTP);
        boolean implicitTls = url.scheme().equals("smtps") || url.port() == 465;
        boolean login = settings.find(ReceiverSettings.USERNAME).isPresent()
                || settings.find(ReceiverSettings.PASSWORD).isPresent();
        username = login ? settings.get(ReceiverSettings.USERNAME) : null;
        password = login ? settings.get(ReceiverSettings.PASSWORD) : null;
        trust = TrustedCas.of(settings);
        // A password leaves this host unencrypted only if the user asks for that.
        boolean local = url.host().matches("localhost|127(\\.\\d+){3}|::1");
        String starttls = implicitTls ? "off" : settings.find(STARTTLS).orElse(login && !local ? "required" : "auto");
        TcpServer server = TcpServer.of(url, implicitTls ? 465 : 25, settings.get(ReceiverSettings.TIMEOUT));
        set("host", server.host());
        set("port", server.port());
        set("auth", login);
        set("ssl.enable", implicitTls);
        set("ssl.checkserveridentity", true);
        set("socketFactory.fallback", false);
        set("starttls.enable", !starttls.equals("off"));
        set("starttls.required", starttls.equals("required"));
        set("sendpartial", true);
        set("quitwait", false);
        for (String timeout : List.of("connectiontimeout", "timeout", "writetimeout")) {
            set(timeout, server.timeout().toMillis());
        }
    }

    private void set(String name, Object value) {
        properties.setProperty("mail.smtp." + name, value.toString());
    }

    Session session() throws GeneralSecurityException {
        properties.put("mail.smtp.ssl.socketFactory", trust.context().getSocketFactory());
        return Session.getInstance(properties);
    }

    void send(MimeMessage mail) throws MessagingException {
        Transport transport = mail.getSession().getTransport("smtp");
        try {
            transport.connect(username, password);
            transport.sendMessage(mail, mail.getAllRecipients());
        } finally {
            try {
                transport.close();
            } catch (MessagingException ignored) {
                // The result is already known; a failed QUIT must not cause a duplicate.
            }
        }
    }
}
