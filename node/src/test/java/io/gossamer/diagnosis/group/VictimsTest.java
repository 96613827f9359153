package io.gossamer.diagnosis.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.paging.Announcements;
import io.gossamer.proto.AlertRecord;
import org.junit.jupiter.api.Test;

class VictimsTest {
    @Test
    void aFloodsQuotationIsShortenedWithinItsMarks() {
        AlertRecord flood = AlertRecord.newBuilder()
                .setRule("error_flood")
                .putLabels("program", "ingest")
                .setSummary("ingest on h2 keeps logging \"" + "the store rejects this reading, ".repeat(4) + "again\"")
                .build();

        assertThat(Victims.ofFlood(flood, AlertRecord.getDefaultInstance())
                        .orElseThrow()
                        .text())
                .hasSizeLessThanOrEqualTo(Announcements.TEXT_LENGTH_MAX)
                .endsWith("\"");
    }

    @Test
    void aFloodDoesNotStandForALaterFailureOfItsProgramButIsNoNewsAfterOne() {
        AlertRecord flood = AlertRecord.newBuilder()
                .setRule("error_flood")
                .putLabels("program", "ledger")
                .putLabels("service", "ledger")
                .build();
        AlertRecord.Builder lead = AlertRecord.newBuilder();
        assertThat(Victims.ofFlood(flood, lead.build()).orElseThrow().name()).isEqualTo("log of ledger");

        lead.addLateFailuresBuilder().setVictim("ledger");
        assertThat(Victims.ofFlood(flood, lead.build()).orElseThrow().name()).isEqualTo("ledger");
    }

    @Test
    void aFloodIsQuotedWithItsReasonUnlessItsProgramsLossIsKnown() {
        AlertRecord flood = AlertRecord.newBuilder()
                .setRule("error_flood")
                .putLabels("program", "mailer")
                .putLabels("service", "mailer")
                .setSummary("mailer on bank-1 keeps logging \"ERROR SQLSTATE[08006] [7] connection to server at"
                        + " '127.0.0.1', port 5432 failed: Connection refused Is the server running on that host\"")
                .build();
        AlertRecord.Builder lead = AlertRecord.newBuilder();
        assertThat(Victims.ofFlood(flood, lead.build()).orElseThrow().text()).contains("Connection refused");

        lead.getCauseBuilder().setLoss("100% of calls from mailer to PostgreSQL fail");
        assertThat(Victims.ofFlood(flood, lead.build())).isEmpty();
    }
}
