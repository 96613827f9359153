package io.gossamer.cluster.notify;

import static io.gossamer.cluster.notify.ConfiguredReceiver.DELIVERED;
import static io.gossamer.cluster.notify.ConfiguredReceiver.send;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.icegreen.greenmail.util.GreenMail;
import io.gossamer.cluster.FreePorts;
import io.gossamer.notify.Mailer;
import io.gossamer.notify.email.EmailNotifier;
import jakarta.mail.BodyPart;
import jakarta.mail.Multipart;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** TLS and authentication against real mail and SMPP servers. */
@Tag("extended")
class SecureTransportIT {
    private static final String MAIL =
            "type: email, from: 'Mesh Überwachung <mesh@example.org>', to: [ops@example.org], ";

    @RegisterExtension
    final Programs programs = new Programs();

    @ParameterizedTest
    @CsvSource({"smtp,--tls", "smtps,--smtps"})
    void mailVerifiesTheServer(String scheme, String option) throws Exception {
        int port = FreePorts.block();
        String trust = ", ca_file: " + programs.certificate();
        programs.serve(
                port,
                "/usr/bin/aiosmtpd",
                "-n",
                "-l",
                "127.0.0.1:" + port,
                option + "cert",
                "$DIR/ca.crt",
                option + "key",
                "$DIR/server.key",
                "-c",
                "aiosmtpd.handlers.Mailbox",
                "$DIR/mail");
        String fields = MAIL + "smtp: '" + scheme + "://127.0.0.1:" + port + "'";
        assertThat(send(fields).cause()).contains("not trusted; set ca_file");
        assertThat(send(fields.replace("127.0.0.1", "localhost") + trust).cause())
                .contains("localhost");
        assertThat(send(fields + trust)).isEqualTo(DELIVERED);
        assertThat(programs.path("mail/new").toFile().listFiles()).hasSize(1);
    }

    @Test
    void mailAuthenticatesAndCarriesAttachments() throws Exception {
        GreenMail server = MailFailoverIT.startMail();
        server.setUser("mesh@example.org", "mesh", "secret");
        String fields = MAIL + "smtp: '127.0.0.1:" + server.getSmtp().getPort() + "', username: mesh, password: ";
        try (EmailNotifier notifier = (EmailNotifier) ConfiguredReceiver.of(fields + "secret")) {
            assertThat(send(fields + "wrong").cause()).startsWith("SMTP authentication failed");
            assertThat(send(fields + "secret, starttls: required").cause()).contains("STARTTLS is required");
            Mailer.Attachment file = new Mailer.Attachment("week.csv", "text/csv", ByteString.copyFromUtf8("a,ä\n"));
            assertThat(notifier.sendMail(
                                    new Mailer.Mail("week-1", "Report\r\nX-Extra: 1", "Attached.", "", List.of(file)))
                            .join())
                    .isEqualTo(DELIVERED);
            assertThat(server.getReceivedMessages()).hasSize(1);
            assertThat(server.getReceivedMessages()[0].getHeader("X-Extra")).isNull();
            BodyPart attached = ((Multipart) server.getReceivedMessages()[0].getContent()).getBodyPart(1);
            assertThat(attached.getFileName()).isEqualTo("week.csv");
            assertThat(attached.getInputStream().readAllBytes())
                    .isEqualTo(file.content().toByteArray());
        } finally {
            server.stop();
        }
    }

    @Test
    void smppOverTlsConcatenatesSegments() throws Exception {
        Path ca = programs.certificate();
        try (SmppServer smsc =
                new SmppServer(programs.tls().getServerSocketFactory().createServerSocket())) {
            String text = "ж".repeat(140);
            String fields =
                    "type: sms, smpp: 'smpps://127.0.0.1:%d', ca_file: %s, to: [111], max_segments: 3, text: %s, username: mesh, password: "
                            .formatted(smsc.port(), ca, text);
            assertThat(send(fields + "secret")).isEqualTo(DELIVERED);
            assertThat(smsc.received)
                    .extracting(sms -> sms.getShortMessage()[5] + "/" + sms.getShortMessage()[4])
                    .containsExactly("1/3", "2/3", "3/3");
            assertThat(smsc.text("111")).isEqualTo(text);
            assertThat(send(fields + "wrong").cause()).contains("Invalid Password");
        }
    }
}
