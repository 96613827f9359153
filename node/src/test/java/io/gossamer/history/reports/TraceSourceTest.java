package io.gossamer.history.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.NetworkReport;
import io.gossamer.proto.ServiceStatsReply;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TraceSourceTest {
    @Test
    void aReportNamesTheNodesThatItsServiceFiguresLack() {
        ServiceStatsReply.Builder statistics = ServiceStatsReply.newBuilder();
        statistics.addServicesBuilder().setService("checkout").setCount(7);
        statistics.getCoverageBuilder().addMissingBuilder().setNode("n2").setReason("no answer within 2000 ms");
        NetworkReport.Builder report = NetworkReport.newBuilder();

        new TraceSource(Optional::empty, request -> statistics.build()).addServices(report);

        assertThat(report.getServices(0).getRequests()).isEqualTo(7);
        assertThat(report.getNotesList()).singleElement().asString().contains("not counted", "n2");
    }
}
