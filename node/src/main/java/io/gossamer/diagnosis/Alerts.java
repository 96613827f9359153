package io.gossamer.diagnosis;

import io.gossamer.control.ControlView;
import io.gossamer.core.time.TimeRange;
import io.gossamer.diagnosis.incident.NetworkAlerts;
import io.gossamer.diagnosis.incident.SymptomAlerts;
import io.gossamer.diagnosis.spans.Absent;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceRule;
import io.gossamer.services.Symptom;
import java.util.List;
import java.util.Optional;

/** Reads alerts as evidence. */
final class Alerts {
    private Alerts() {}

    /** The alerts of any rule that were firing in the range. An alert fires a little after its fault began. */
    static List<AlertRecord> firing(ControlView control, TimeRange range, ServiceAlertConfig config) {
        return NetworkAlerts.firing(
                control,
                range.fromNanos() / 1_000_000,
                range.toNanos() / 1_000_000 + 2 * config.interval().toMillis());
    }

    /** The services that these alerts report absent. {@code current} has the details of those that still are, on the leader. */
    static List<Absent> absent(List<AlertRecord> alerts, List<Symptom> current) {
        return alerts.stream()
                .filter(alert -> alert.getRule().equals(ServiceRule.ABSENT.ruleName))
                .map(alert -> {
                    Optional<Symptom> symptom = current.stream()
                            .filter(each -> each.rule() == ServiceRule.ABSENT
                                    && each.key().equals(alert.getKey()))
                            .findFirst();
                    String absence = alert.getDetails().getAbsence();
                    boolean gone = symptom.filter(each -> each.process() == Silence.Process.PROCESS_EXITED
                                    || each.process() == Silence.Process.PROCESS_FROZEN)
                            .isPresent();
                    return new Absent(
                            symptom.map(Symptom::service).orElse(SymptomAlerts.service(alert)),
                            absence.isEmpty() ? "reports no requests" : absence,
                            1_000_000
                                    * symptom.map(Symptom::onsetUnixMillis)
                                            .orElse(alert.getPendingAt().getWallUnixMillis()),
                            gone,
                            alert.getDetails().getJobs() && symptom.isPresent() && !gone,
                            symptom.map(Symptom::entry)
                                    .orElse(!alert.getDetails().getLostCalls().isEmpty()),
                            !alert.getDetails().getLostCalls().isEmpty()
                                    ? alert.getDetails().getLostCalls()
                                    : (symptom.filter(each -> each.share() < 1).isPresent() ? "few" : "no")
                                            + (alert.getDetails().getJobs()
                                                    ? " jobs are finished"
                                                    : " requests are served"));
                })
                .toList();
    }
}
