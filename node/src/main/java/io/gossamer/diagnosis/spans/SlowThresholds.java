package io.gossamer.diagnosis.spans;

import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.Symptom;
import io.gossamer.topology.ServiceId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The durations from which the alerts count a request as slow, so that an analysis explains the same requests. */
public interface SlowThresholds {
    SlowThresholds UNKNOWN = (service, operation) -> 0;

    /** 0 if no alert has judged the operation, as in a past range. */
    double millis(ServiceId service, String operation);

    /** The user's limits, or else the stored baselines of the symptoms' worst nodes. */
    static SlowThresholds of(ServiceAlertConfig config, List<Symptom> symptoms) {
        Map<ServiceId, Map<String, Float>> learned = new HashMap<>();
        for (Symptom symptom : symptoms) {
            Map<String, Float> operations = learned.computeIfAbsent(symptom.service(), first -> new HashMap<>());
            symptom.parts().forEach(part -> part.slowMillis().forEach(operations::putIfAbsent));
        }
        return (service, operation) -> {
            double configured = config.thresholds(service.name()).latency().toNanos() / 1e6;
            return configured > 0
                    ? configured
                    : learned.getOrDefault(service, Map.of()).getOrDefault(operation, 0f);
        };
    }
}
