package io.gossamer.notify.email;

import com.google.common.base.Throwables;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Digest;
import io.gossamer.notify.Mailer;
import io.gossamer.notify.Mailer.Mail;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.receiver.AddressedNotifier;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.text.Escape;
import io.gossamer.text.Url;
import jakarta.activation.DataHandler;
import jakarta.mail.Address;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.MimePart;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.UnsupportedEncodingException;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;

/** Sends text and HTML mail. Message-IDs follow from outbox keys, so any node continues an alert's thread. */
public final class EmailNotifier extends AddressedNotifier {
    private static final ValueType<String> ADDRESS =
            Scalars.of("an e-mail address", text -> address(text).toUnicodeString(), Scalars::quote);
    private static final ConfigKey<String> FROM = ConfigKey.field("from", ADDRESS);
    private static final ConfigKey<List<String>> TO = ConfigKey.field("to", Plurals.list(ADDRESS, 100));
    private static final ConfigKey<String> SUBJECT =
            ConfigKey.field("subject", MessageTemplate.SOURCE, MessageTemplate.DEFAULT_TITLE);
    private static final ConfigKey<String> HTML = ConfigKey.field("html", MessageTemplate.SOURCE);

    public static final ReceiverType TYPE = new ReceiverType(
            "email",
            List.of(
                    SmtpClient.SMTP,
                    SmtpClient.STARTTLS,
                    FROM,
                    TO,
                    ReceiverSettings.USERNAME,
                    ReceiverSettings.PASSWORD,
                    ReceiverSettings.CA_FILE,
                    SmtpClient.HELLO,
                    HttpReceiver.BEARER_TOKEN,
                    AccessTokens.TOKEN_URL,
                    AccessTokens.CLIENT_ID,
                    AccessTokens.CLIENT_SECRET,
                    AccessTokens.REFRESH_TOKEN,
                    AccessTokens.SCOPE,
                    SUBJECT,
                    ReceiverSettings.TEXT,
                    HTML),
            EmailNotifier::new);

    private static final int SUBJECT_MAX = 200;
    private static final int BODY_MAX = 100_000;
    private static final int REFERENCES_MAX = 20;
    private static final String DEFAULT_HTML = """
            <!DOCTYPE html>
            <html lang="en"><head><meta name="viewport" content="width=device-width"></head><body style="font-family:sans-serif;line-height:1.4;overflow-wrap:anywhere">
            {{#alerts}}
            <div style="border-left:4px solid {{#firing}}#c62828{{/firing}}{{#resolved}}#2e7d32{{/resolved}};padding-left:12px;margin:16px 0">
            <div style="font-size:18px"><b><a href="{{link}}">{{statement}}</a></b></div>
            {{#resolved}}<p>{{#lapsed}}NOT RECOVERED. Closed{{/lapsed}}{{^lapsed}}Ended{{/lapsed}} after {{lasted}}, at {{ended}}: {{resolveReason}}</p>{{/resolved}}
            {{#firing}}
            {{#likelyCause}}<p><b>{{likelyCause}}</b></p>{{/likelyCause}}
            {{#opinion}}<p>{{opinion}}</p>{{/opinion}}
            {{#seen}}<p>Seen {{seen}}</p>{{/seen}}
            <ul style="padding-left:20px">{{#lines}}<li>{{.}}</li>{{/lines}}</ul>
            {{#asUsual}}<p>As usual: {{asUsual}}</p>{{/asUsual}}
            {{#also}}<div>Also: {{.}}</div>{{/also}}
            {{#escalatedFrom}}<p><b>Escalated,</b> because {{escalatedFrom}} did not acknowledge.</p>{{/escalatedFrom}}
            {{#traces}}{{#-first}}<p>Example traces:{{/-first}} <a href="{{url}}">{{id}}</a>{{#-last}}</p>{{/-last}}{{/traces}}
            <p>Since {{onset}} ({{severity}} {{rule}})</p>
            {{/firing}}
            </div>
            {{/alerts}}
            {{#more}}<p>... and {{more}} more. In total: {{totals}}</p>{{/more}}
            {{#stillFiring}}<p>Still firing: {{stillFiring}}</p>{{/stillFiring}}
            <p>Sent by {{sender}} in cluster {{cluster}}. <a href="{{link}}">Open in Gossamer</a></p>
            </body></html>
            """;

    private final SmtpClient client;
    private final InternetAddress from;
    private final InternetAddress[] to;
    private final MessageTemplate subject;
    private final MessageTemplate text;
    private final MessageTemplate html;

    private EmailNotifier(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        super(settings, context);

        from = address(settings.get(FROM));
        to = settings.nonEmpty(TO).stream().map(EmailNotifier::address).toArray(InternetAddress[]::new);
        client = new SmtpClient(settings, context, !(from.getAddress() + recipients()).matches("\\p{ASCII}*"));
        subject = new MessageTemplate(settings.get(SUBJECT), Escape::line);
        text = settings.text(settings.get(SUBJECT), Escape::line);
        // Mail clients prefer HTML, so the default HTML would hide a custom text.
        html = new MessageTemplate(
                settings.find(HTML).orElse(settings.find(ReceiverSettings.TEXT).isPresent() ? "" : DEFAULT_HTML),
                Escape::html);
    }

    /** Renews the OAuth2 refresh token, if the receiver has one, without sending mail. */
    public CompletableFuture<Delivery> keepLoginAlive() {
        return submit(() -> {
            client.keepLoginAlive();
            return new Delivery.Delivered();
        });
    }

    private static InternetAddress address(String text) {
        try {
            InternetAddress parsed = new InternetAddress(Escape.line(text), true);
            return new InternetAddress(withAsciiDomain(parsed.getAddress()), parsed.getPersonal(), "UTF-8");
        } catch (AddressException | UnsupportedEncodingException wrong) {
            throw new IllegalArgumentException("'" + text + "': " + wrong.getMessage(), wrong);
        }
    }

    /** A local part has no ASCII form and needs a server with SMTPUTF8. */
    private static String withAsciiDomain(String address) {
        int domain = address.lastIndexOf('@') + 1;
        return address.substring(domain).matches("\\p{ASCII}*")
                ? address
                : address.substring(0, domain)
                        + Url.http("http://" + address.substring(domain)).host();
    }

    @Override
    public List<String> recipients() {
        return Stream.of(to).map(InternetAddress::getAddress).distinct().toList();
    }

    @Override
    public Map<String, CompletableFuture<Delivery>> sendTo(Message message, List<String> recipients) {
        return transmit(
                () -> {
                    MessageModel model = model(message);
                    return compose(
                            new Mail(
                                    message.key(),
                                    subject.renderOrTitle(model, SUBJECT_MAX),
                                    text.render(model, BODY_MAX),
                                    html.render(model, BODY_MAX),
                                    List.of()),
                            message.threads());
                },
                recipients);
    }

    /** See {@link io.gossamer.notify.Mailer#send}. */
    public CompletableFuture<Delivery> sendMail(Mail mail) {
        if (mail.attachments().stream().mapToLong(file -> file.content().size()).sum() > Mailer.ATTACHMENT_BYTES_MAX) {
            return CompletableFuture.completedFuture(
                    new Delivery.Refused("the attachments exceed " + (Mailer.ATTACHMENT_BYTES_MAX >> 20) + " MiB"));
        }
        return submit(() -> toAll(mail.key(), recipients -> transmit(() -> compose(mail, List.of()), recipients)));
    }

    /** One transaction for all, or one for each if the server stalls at a recipient. */
    private Map<String, CompletableFuture<Delivery>> transmit(Callable<MimeMessage> mail, List<String> recipients) {
        Map<String, CompletableFuture<Delivery>> own = new ConcurrentHashMap<>();
        CompletableFuture<Delivery> whole = recipients.isEmpty()
                ? new CompletableFuture<>()
                : concurrently(() -> {
                    try {
                        if (!client.send(
                                mail.call(),
                                recipients.stream().map(EmailNotifier::address).toArray(Address[]::new))) {
                            recipients.forEach(recipient -> own.putAll(transmit(mail, List.of(recipient))));
                        }
                    } catch (AuthenticationFailedException denied) {
                        return Delivery.failed("SMTP authentication failed: " + describe(denied));
                    } catch (SendFailedException failed) {
                        recipients.forEach(recipient -> own.put(
                                recipient,
                                CompletableFuture.completedFuture(redacted(judge(failed, address(recipient))))));
                    }
                    return new Delivery.Delivered();
                });
        Map<String, CompletableFuture<Delivery>> results = new LinkedHashMap<>();
        recipients.forEach(
                recipient -> results.put(recipient, whole.thenCompose(result -> own.getOrDefault(recipient, whole))));
        return results;
    }

    /** Replies below 550 concern the session, such as a missing login, and 552 to RCPT means too many recipients (RFC 5321 §4.5.3.1.10). */
    private static Delivery judge(SendFailedException failed, InternetAddress recipient) {
        if (failed.getValidSentAddresses() != null
                && List.of(failed.getValidSentAddresses()).contains(recipient)) {
            return new Delivery.Delivered();
        }
        for (Throwable cause : Throwables.getCausalChain(failed)) {
            if (cause instanceof SMTPAddressFailedException own && recipient.equals(own.getAddress())) {
                int code = own.getReturnCode();
                return answered(own, code == 501 || (code >= 550 && code != 552));
            }
        }
        return answered(failed, failed instanceof SMTPSendFailedException smtp && smtp.getReturnCode() >= 550);
    }

    private static Delivery answered(MessagingException reply, boolean permanent) {
        String error =
                "the mail server answered " + String.valueOf(reply.getMessage()).strip();
        return permanent ? new Delivery.Refused(error) : Delivery.failed(error);
    }

    private MimeMessage compose(Mail mail, List<String> threads) throws MessagingException, GeneralSecurityException {
        MimeMessage mime = new MimeMessage(client.session()) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", messageId(mail.key()));
            }
        };
        mime.setFrom(from);
        mime.setRecipients(RecipientType.TO, to);
        mime.setSubject(Escape.line(mail.subject()), "UTF-8");
        mime.setHeader("Auto-Submitted", "auto-generated");
        if (!threads.isEmpty()) {
            mime.setHeader("In-Reply-To", messageId(threads.get(0)));
            mime.setHeader(
                    "References",
                    threads.stream().limit(REFERENCES_MAX).map(this::messageId).collect(Collectors.joining("\r\n ")));
        }
        if (mail.attachments().isEmpty()) {
            setBody(mime, mail);
        } else {
            mime.setContent(withAttachments(mail));
        }
        mime.saveChanges();
        return mime;
    }

    private String messageId(String key) {
        return "<gossamer." + Digest.of(name() + "\n" + key)
                + from.getAddress().substring(from.getAddress().lastIndexOf('@')) + ">";
    }

    private static void setBody(MimePart part, Mail mail) throws MessagingException {
        if (mail.html().isEmpty()) {
            part.setText(mail.text(), "UTF-8");
            return;
        }
        MimeBodyPart plain = new MimeBodyPart();
        plain.setText(mail.text(), "UTF-8");
        MimeBodyPart rich = new MimeBodyPart();
        rich.setText(mail.html(), "UTF-8", "html");
        part.setContent(new MimeMultipart("alternative", plain, rich));
    }

    private static MimeMultipart withAttachments(Mail mail) throws MessagingException {
        MimeBodyPart body = new MimeBodyPart();
        setBody(body, mail);
        MimeMultipart parts = new MimeMultipart(body);
        for (Mailer.Attachment attachment : mail.attachments()) {
            MimeBodyPart file = new MimeBodyPart();
            file.setDataHandler(new DataHandler(
                    new ByteArrayDataSource(attachment.content().toByteArray(), attachment.contentType())));
            file.setFileName(Escape.line(attachment.fileName()));
            file.setHeader("Content-Transfer-Encoding", "base64");
            parts.addBodyPart(file);
        }
        return parts;
    }
}
