package io.gossamer.notify.monitoring;

import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.receiver.BlockingNotifier;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import java.time.Duration;
import java.util.Optional;

/** A receiver whose state is restated while alerts fire, which repairs it after a restart or a partition. */
abstract class StateNotifier extends BlockingNotifier {
    final Duration refresh;

    StateNotifier(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        super(settings, context);
        refresh = settings.get(ReceiverSettings.REFRESH);
    }

    @Override
    public final Optional<Duration> refreshInterval() {
        return Optional.of(refresh);
    }
}
