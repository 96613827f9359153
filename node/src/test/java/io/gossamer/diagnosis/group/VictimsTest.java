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
}
