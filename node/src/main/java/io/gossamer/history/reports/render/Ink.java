package io.gossamer.history.reports.render;

import java.util.Locale;

/** The colours of a report. Text colours have a contrast of at least 4.5:1 on white and on the panel colour. */
enum Ink {
    TEXT(0x1c2733),
    MUTED(0x5a6673),
    GOOD(0x1a7042),
    WARNING(0x8f5a00),
    BAD(0xb92b27),
    ACCENT(0x2662a6),
    ACCENT_LIGHT(0xa9c6e8),
    RULE(0xd9dee4),
    PANEL(0xf3f5f8);

    final int rgb;

    Ink(int rgb) {
        this.rgb = rgb;
    }

    String css() {
        return String.format(Locale.ROOT, "#%06x", rgb);
    }
}
