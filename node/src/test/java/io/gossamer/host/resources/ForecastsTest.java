package io.gossamer.host.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.Risk;
import io.gossamer.storage.database.StorageException;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ForecastsTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final double DAY = 86_400_000;
    private static final double GIB = 1 << 30;

    // Each is a function of the days from now, which are negative.
    private DoubleUnaryOperator diskGib = day -> 50;
    private DoubleUnaryOperator memoryGib = day -> 1;
    private DoubleUnaryOperator files = day -> 100;
    private double storedDays = 30;

    private List<Risk> risks() throws StorageException {
        return new Forecasts("db-1", range -> sample(range.endMillis()), NOW).risks(path -> true, 0.9);
    }

    private List<HostSample> sample(long millis) {
        double day = (millis - NOW) / DAY;
        HostSample.Builder sample = HostSample.newBuilder()
                .setStart(Timestamps.fromMillis(millis))
                .setMemoryBytes(Math.round(8 * GIB))
                .setMemoryUsed(0.5f);
        double used = diskGib.applyAsDouble(day);
        sample.addMountsBuilder()
                .setPath("/srv")
                .setUsedBytes(Math.round(used * GIB))
                .setAvailableBytes(Math.round((100 - used) * GIB))
                .setSpaceUsed((float) used / 100);
        sample.addProgramsBuilder()
                .setName("shop")
                .setMemoryBytes(Math.round(memoryGib.applyAsDouble(day) * GIB))
                .setDescriptors((int) files.applyAsDouble(day))
                .setDescriptorsLimit(1_024);
        return -day > storedDays ? List.of() : List.of(sample.build());
    }

    private static double daysLeft(Risk risk) {
        return (Timestamps.toMillis(risk.getDue()) - NOW) / DAY;
    }

    @Test
    void aDiskThatGrowsBeneathADailyCycleIsDatedByItsTrend() throws Exception {
        diskGib = day -> 60 + day + 20 * ((day + 100.5) % 1);

        assertThat(risks()).singleElement().satisfies(risk -> {
            assertThat(risk.getSummary()).startsWith("/srv on db-1 is 70% full (30 GiB left), and grew by ");
            assertThat(daysLeft(risk)).isCloseTo(30, within(0.1));
        });
    }

    @Test
    void aDailyCycleABurstAndAShortPastGiveNoForecast() throws Exception {
        diskGib = day -> 60 + 30 * ((day + 100.5) % 1);
        assertThat(risks()).isEmpty();

        diskGib = day -> day > -0.5 ? 80 : 20;
        assertThat(risks()).isEmpty();

        diskGib = day -> 70 + day;
        storedDays = 1;
        assertThat(risks()).isEmpty();
    }

    @Test
    void aDiskThatIsNearlyFullIsListedWithoutGrowth() throws Exception {
        diskGib = day -> 93;

        assertThat(risks()).singleElement().satisfies(risk -> {
            assertThat(risk.getSummary()).isEqualTo("/srv on db-1 is 93% full (7.0 GiB left)");
            assertThat(risk.hasDue() || risk.getPresent()).isFalse();
        });
    }

    @Test
    void aLeakOfMemoryOrFilesIsDated() throws Exception {
        storedDays = 3;
        memoryGib = day -> 2 + day / 2;
        assertThat(risks()).singleElement().satisfies(risk -> {
            assertThat(risk.getSummary())
                    .isEqualTo("shop on db-1 uses 2.0 GiB of memory with 4.0 GiB left, and grew by 1.5 GiB in 3 days");
            assertThat(daysLeft(risk)).isCloseTo(8, within(0.1));
        });

        files = day -> 824 + 100 * day;
        assertThat(risks()).singleElement().satisfies(risk -> {
            assertThat(risk.getSummary()).startsWith("shop on db-1 has 824 of 1024 files open");
            assertThat(daysLeft(risk)).isCloseTo(2, within(0.2));
        });
    }
}
