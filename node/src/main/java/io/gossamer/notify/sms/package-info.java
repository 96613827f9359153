/** The {@code sms} receiver: SMPP 3.4, Twilio and templated HTTP gateways. */
@NullMarked
package io.gossamer.notify.sms;

import org.jspecify.annotations.NullMarked;
