package io.gossamer.diagnosis;

import io.gossamer.core.time.TimeRange;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.incident.SymptomAlerts;
import io.gossamer.diagnosis.sample.Period;
import io.gossamer.diagnosis.sample.Sampler;
import io.gossamer.diagnosis.spans.Absent;
import io.gossamer.diagnosis.spans.Baseline;
import io.gossamer.diagnosis.spans.Sample;
import io.gossamer.proto.AlertRecord;
import io.gossamer.services.ServiceRule;
import io.gossamer.topology.ServiceId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The sources of one analysis. Confined to one thread. */
public interface Evidence {
    /**
     * What is analysed.
     *
     * @param firing the alerts of any rule that were firing in the range
     * @param service unless empty, only suspects within this service's requests are wanted
     */
    record Scope(TimeRange range, Period baseline, List<AlertRecord> firing, List<Absent> absent, String service) {
        /** The services whose failures raised an alert. */
        public Set<ServiceId> failing() {
            return firing.stream()
                    .filter(alert -> alert.getRule().equals(ServiceRule.ERRORS.ruleName))
                    .map(SymptomAlerts::service)
                    .collect(Collectors.toSet());
        }
    }

    Sampler.Nodes nodes();

    /** Gathers what is known besides the spans, and explains the sample. */
    Explanation explain(Sample sample, Baseline baseline, Scope scope);

    /** Whether every node that may hold spans has answered so far. */
    boolean isComplete();
}
