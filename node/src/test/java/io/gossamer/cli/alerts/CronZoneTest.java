package io.gossamer.cli.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class CronZoneTest {
    @ParameterizedTest
    @CsvSource({
        "cron, TZ, Europe/Berlin",
        "cron, CRON_TZ, Europe/Berlin",
        "crond, TZ, Europe/Berlin",
        "crond, CRON_TZ, Asia/Tokyo",
        "supercronic, TZ, ''"
    })
    void theScheduleIsInTheSchedulersZone(String scheduler, String variable, String zone, @TempDir Path etc)
            throws IOException {
        Files.createSymbolicLink(etc.resolve("localtime"), Path.of("zoneinfo/Europe/Berlin"));
        assertThat(CronZone.of(List.of("sh", scheduler), Map.of(variable, "Asia/Tokyo"), etc)
                        .orElse(""))
                .isEqualTo(zone);
    }
}
