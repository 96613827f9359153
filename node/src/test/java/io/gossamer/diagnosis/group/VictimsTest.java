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
}
