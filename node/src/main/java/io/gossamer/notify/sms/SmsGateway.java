package io.gossamer.notify.sms;

import io.gossamer.notify.Notifier.Delivery;

/** A way to send one SMS. Blocks until the gateway has answered. */
interface SmsGateway {
    Delivery send(String to, SmsText text) throws Exception;
}
