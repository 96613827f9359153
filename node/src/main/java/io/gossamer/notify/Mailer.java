package io.gossamer.notify;

import com.google.protobuf.ByteString;
import io.gossamer.notify.Notifier.Delivery;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends mail other than alerts, such as reports, through a configured {@code email} receiver. Thread-safe. */
public interface Mailer {
    /** The limit for all attachments of one mail. After Base64 encoding it fits the common server limit of 25 MB. */
    int ATTACHMENT_BYTES_MAX = 16 << 20;

    /** Starts the error of a mail that reached only some of its recipients. A retry under the same key goes only to those that were deferred. */
    String PARTLY_SENT = "not sent to ";

    /**
     * Makes one attempt without blocking; retries are the caller's job. Never completes exceptionally. An unknown receiver, a receiver
     * of another type and oversized attachments are {@link Delivery.Refused}.
     */
    CompletableFuture<Delivery> send(String receiver, Mail mail);

    /**
     * One mail to the receiver's recipients.
     *
     * @param key determines the Message-ID, so that a mail sent again after a failover is recognised as a duplicate
     * @param html empty for a text-only mail
     */
    record Mail(String key, String subject, String text, String html, List<Attachment> attachments) {}

    /** An attached file. */
    record Attachment(String fileName, String contentType, ByteString content) {}
}
