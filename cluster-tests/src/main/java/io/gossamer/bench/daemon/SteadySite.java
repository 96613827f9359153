package io.gossamer.bench.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Timer;
import java.util.TimerTask;
import org.jspecify.annotations.NullMarked;

/** Writes the access log of a healthy site that serves ten requests a second. */
@NullMarked
final class SteadySite extends TimerTask implements AutoCloseable {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss Z", Locale.ENGLISH);

    private final Timer timer = new Timer("site", true);
    private final PrintStream log;

    SteadySite(Path file) throws IOException {
        log = new PrintStream(file.toFile(), UTF_8);
    }

    void start() {
        timer.scheduleAtFixedRate(this, 0, 100);
    }

    @Override
    public void run() {
        log.print("192.0.2.1 - - [" + TIME.format(ZonedDateTime.now(ZoneOffset.UTC))
                + "] \"GET /cart HTTP/1.1\" 200 512 \"-\" \"curl\" 0.020\n");
    }

    @Override
    public void close() {
        timer.cancel();
        log.close();
    }
}
