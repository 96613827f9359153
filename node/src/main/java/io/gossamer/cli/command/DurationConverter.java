package io.gossamer.cli.command;

import io.gossamer.text.Durations;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads {@code 250ms}, {@code 10s}, {@code 5m}, {@code 1h30m}, {@code 2d}; a bare number is seconds. */
public final class DurationConverter implements ITypeConverter<Duration> {
    private static final String BARE_NUMBER = "\\d+(\\.\\d+)?";

    /** For round trips: whoever writes a bare number there means milliseconds, and would get seconds. */
    public static final class WithUnit implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            if (text.trim().matches(BARE_NUMBER)) {
                throw new TypeConversionException(
                        "'" + text + "' has no unit: write " + text.trim() + "ms or " + text.trim() + "us");
            }
            return parse(text);
        }
    }

    @Override
    public Duration convert(String text) {
        return parse(text);
    }

    public static Duration parse(String text) {
        try {
            return Durations.parseOrSeconds(text);
        } catch (IllegalArgumentException wrong) {
            throw new TypeConversionException(wrong.getMessage());
        }
    }
}
