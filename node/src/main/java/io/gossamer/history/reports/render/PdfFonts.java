package io.gossamer.history.reports.render;

import java.awt.Color;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openpdf.text.Chunk;
import org.openpdf.text.Font;
import org.openpdf.text.Phrase;
import org.openpdf.text.pdf.BaseFont;

/**
 * Finds a font for each character: the bundled DejaVu Sans, then configured fonts, then the host's, then the standard CJK fonts that
 * PDF viewers supply. A character that none has is written as its code point.
 */
final class PdfFonts {
    private static final String BUNDLED = "net/sf/jasperreports/fonts/dejavu/";
    private static final Path SYSTEM_FONTS = Path.of("/usr/share/fonts");
    private static final Pattern WIDE_COVERAGE = Pattern.compile(
            "(DroidSansFallback.*|wqy-.*|NanumGothic|Lohit-.*|NotoSans(Thai|Devanagari|Bengali|Tamil|Ethiopic)-Regular)\\.tt[fc]");

    private final BaseFont regular = embed(BUNDLED + "DejaVuSans.ttf");
    private final BaseFont bold = embed(BUNDLED + "DejaVuSans-Bold.ttf");
    private final List<BaseFont> loaded = new ArrayList<>(List.of(regular));
    /** Fallbacks are loaded only when a character needs them. */
    private final Deque<Callable<BaseFont>> candidates = new ArrayDeque<>();

    PdfFonts(List<String> configured) throws IOException {
        for (String file : configured) {
            loaded.add(embed(file));
        }
        systemFonts().forEach(file -> candidates.add(() -> embed(file.toString())));
        candidates.add(() -> BaseFont.createFont("STSong-Light", "UniGB-UCS2-H", BaseFont.NOT_EMBEDDED));
        candidates.add(() -> BaseFont.createFont("HYGoThic-Medium", "UniKS-UCS2-H", BaseFont.NOT_EMBEDDED));
    }

    private static List<Path> systemFonts() {
        try (Stream<Path> files = Files.walk(SYSTEM_FONTS, 4)) {
            return files.filter(file -> WIDE_COVERAGE
                            .matcher(String.valueOf(file.getFileName()))
                            .matches())
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    private static BaseFont embed(String file) throws IOException {
        return BaseFont.createFont(
                file.toLowerCase(Locale.ROOT).endsWith(".ttc") ? file + ",0" : file,
                BaseFont.IDENTITY_H,
                BaseFont.EMBEDDED);
    }

    Phrase phrase(String text, float size, boolean isBold, Ink ink) {
        Phrase phrase = new Phrase();
        BaseFont preferred = isBold ? bold : regular;
        BaseFont current = preferred;
        StringBuilder run = new StringBuilder();
        for (int character : text.codePoints().toArray()) {
            Optional<BaseFont> font = has(preferred, character) ? Optional.of(preferred) : fallback(character);
            if (!font.orElse(preferred).equals(current)) {
                append(phrase, run, new Font(current, size, Font.NORMAL, new Color(ink.rgb)));
                current = font.orElse(preferred);
            }
            run.append(
                    font.isPresent()
                            ? Character.toString(character)
                            : String.format(Locale.ROOT, "[U+%04X]", character));
        }
        append(phrase, run, new Font(current, size, Font.NORMAL, new Color(ink.rgb)));
        return phrase;
    }

    private static void append(Phrase phrase, StringBuilder run, Font font) {
        if (!run.isEmpty()) {
            phrase.add(new Chunk(run.toString(), font));
            run.setLength(0);
        }
    }

    private Optional<BaseFont> fallback(int character) {
        while (true) {
            Optional<BaseFont> found =
                    loaded.stream().filter(font -> has(font, character)).findFirst();
            if (found.isPresent() || candidates.isEmpty()) {
                return found;
            }
            try {
                loaded.add(candidates.remove().call());
            } catch (Exception e) {
                // A font that is damaged or may not be embedded is skipped; the next one may have the character.
            }
        }
    }

    private static boolean has(BaseFont font, int character) {
        return (Character.isBmpCodePoint(character) || font.getFontType() != BaseFont.FONT_TYPE_CJK)
                && font.charExists(character);
    }
}
