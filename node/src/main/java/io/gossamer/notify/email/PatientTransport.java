package io.gossamer.notify.email;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.URLName;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/** Waits for each reply as long as its step allows (RFC 5321 §4.5.3.2). Angus Mail itself has one timeout for all steps. */
final class PatientTransport extends SMTPTransport {

    static final Duration STEP = Duration.ofMinutes(5);
    /** The server usually has the mail by now, so giving up would send a duplicate. */
    private static final Duration FINAL_DOT = Duration.ofMinutes(10);

    private final Duration step;
    private final Duration recipientStep;
    private Duration patience;
    private boolean stalledAtRecipient;

    PatientTransport(Session session, Duration step, Duration recipientStep) {
        super(session, new URLName("smtp", null, -1, null, null, null));
        this.step = step;
        this.recipientStep = recipientStep;
        this.patience = step;
    }

    boolean stalledAtRecipient() {
        return stalledAtRecipient;
    }

    @Override
    protected void rcptTo() throws MessagingException {
        patience = recipientStep;
        try {
            super.rcptTo();
        } catch (MessagingException failed) {
            stalledAtRecipient = failed.getCause() instanceof SocketTimeoutException;
            throw failed;
        } finally {
            patience = step;
        }
    }

    @Override
    protected void finishData() throws IOException, MessagingException {
        patience = FINAL_DOT;
        try {
            super.finishData();
        } finally {
            patience = step;
        }
    }

    /** A socket stays usable after a read has timed out. */
    @Override
    protected int readServerResponse() throws MessagingException {
        long start = System.nanoTime();
        while (true) {
            try {
                return super.readServerResponse();
            } catch (MessagingException failed) {
                if (!(failed.getCause() instanceof SocketTimeoutException)
                        || System.nanoTime() - start >= patience.toNanos()) {
                    throw failed;
                }
            }
        }
    }
}
