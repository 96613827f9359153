package io.gossamer.history.reports.export;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ParquetColumnTest {
    @Test
    void timesAreInstantsInUtc() {
        var type = new ParquetColumn(new Column("time", Column.Type.TIME))
                .schema()
                .getLogicalType()
                .getTIMESTAMP();
        assertThat(type.isIsAdjustedToUTC()).isTrue();
        assertThat(type.getUnit().isSetMICROS()).isTrue();
    }
}
