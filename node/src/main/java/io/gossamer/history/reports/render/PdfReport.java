package io.gossamer.history.reports.render;

import io.gossamer.proto.NetworkReport;
import java.awt.Color;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Stream;
import org.openpdf.text.Document;
import org.openpdf.text.Element;
import org.openpdf.text.Image;
import org.openpdf.text.PageSize;
import org.openpdf.text.Rectangle;
import org.openpdf.text.pdf.ColumnText;
import org.openpdf.text.pdf.PdfPCell;
import org.openpdf.text.pdf.PdfPTable;
import org.openpdf.text.pdf.PdfPageEventHelper;
import org.openpdf.text.pdf.PdfTemplate;
import org.openpdf.text.pdf.PdfWriter;

/** Renders a report as A4 pages. Runs in the process that {@link PdfProcess} starts. */
public final class PdfReport {
    private static final float MARGIN = 42;
    /** A section starts on a new page unless this much of it fits. */
    private static final float SECTION_MIN_HEIGHT = 150;

    private final Document document = new Document(PageSize.A4, MARGIN, MARGIN, MARGIN, MARGIN + 8);
    private final PdfWriter writer;
    private final PdfFonts fonts;

    private PdfReport(OutputStream out, PdfFonts fonts) {
        this.writer = PdfWriter.getInstance(document, out);
        this.fonts = fonts;
    }

    /** Reads a serialized report from standard input and writes the PDF to standard output. The arguments are font files. */
    public static void main(String[] fontFiles) throws IOException {
        NetworkReport report = NetworkReport.parseFrom(System.in);
        new PdfReport(System.out, new PdfFonts(List.of(fontFiles))).render(report);
    }

    private void render(NetworkReport report) {
        writer.setPageEvent(new PdfPageEventHelper() {
            @Override
            public void onEndPage(PdfWriter page, Document ignored) {
                ColumnText.showTextAligned(
                        page.getDirectContent(),
                        Element.ALIGN_LEFT,
                        fonts.phrase("Gossamer · " + ReportLayout.period(report), 7, false, Ink.MUTED),
                        document.left(),
                        28,
                        0);
                ColumnText.showTextAligned(
                        page.getDirectContent(),
                        Element.ALIGN_RIGHT,
                        fonts.phrase("Page " + page.getPageNumber(), 7, false, Ink.MUTED),
                        document.right(),
                        28,
                        0);
            }
        });
        document.addTitle(report.getTitle());
        document.addCreator("Gossamer");
        document.open();
        ReportLayout.blocks(report).forEach(this::block);
        document.close();
    }

    private void block(Block block) {
        if (block instanceof Block.Title title) {
            PdfPCell subtitle = underlined(cell(title.subtitle(), 8.5f, false, Ink.MUTED), Ink.ACCENT, 1.5f);
            subtitle.setPaddingBottom(9);
            document.add(stack(0, cell(title.text(), 20, true, Ink.TEXT), subtitle));
        } else if (block instanceof Block.Notice notice) {
            document.add(stack(6, cell(notice.text(), 9.5f, false, notice.ink())));
        } else if (block instanceof Block.Tiles tiles) {
            tiles(tiles.tiles());
        } else if (block instanceof Block.Charts charts) {
            PdfPTable grid = table(2, 2);
            grid.getDefaultCell().setBorder(Rectangle.NO_BORDER);
            grid.getDefaultCell().setPadding(0);
            charts.charts()
                    .forEach(chart -> grid.addCell(stack(0, cell(chart.title, 8, true, Ink.TEXT), chart(chart))));
            section(charts.heading(), charts.caption(), grid);
        } else if (block instanceof Block.Section section) {
            section(section.heading(), section.caption(), rows(section));
        }
    }

    private void section(String heading, String caption, PdfPTable body) {
        PdfPTable head = stack(12, cell(heading, 12, true, Ink.TEXT));
        if (!caption.isEmpty()) {
            head.addCell(cell(caption, 8, false, Ink.MUTED));
        }
        head.setTotalWidth(document.right() - document.left());
        body.setTotalWidth(document.right() - document.left());
        if (writer.getVerticalPosition(false) - document.bottom()
                < 20 + head.getTotalHeight() + Math.min(SECTION_MIN_HEIGHT, body.getTotalHeight())) {
            document.newPage();
        }
        document.add(head);
        document.add(body);
    }

    private void tiles(List<Block.Tile> tiles) {
        PdfPTable row = table(tiles.size(), 8);
        for (Block.Tile tile : tiles) {
            PdfPCell box = new PdfPCell(stack(
                    0,
                    cell(tile.label(), 8, false, Ink.MUTED),
                    cell(tile.value().text(), 14, true, tile.value().ink()),
                    cell(tile.comparison(), 7, false, Ink.MUTED)));
            box.setBackgroundColor(new Color(Ink.PANEL.rgb));
            box.setBorderColor(Color.WHITE);
            box.setBorderWidth(4);
            box.setPadding(9);
            row.addCell(box);
        }
        document.add(row);
    }

    private PdfPTable rows(Block.Section section) {
        if (section.rows().isEmpty()) {
            return table(1, 0);
        }
        List<Block.Header> headers = section.headers();
        PdfPTable table = table(headers.size(), 4);
        table.setWidths(headers.stream()
                .mapToInt(header -> Math.round(header.width() * 10))
                .toArray());
        table.setHeaderRows(1);
        for (Block.Header header : headers) {
            PdfPCell cell = inColumn(cell(header.text(), 7, true, Ink.TEXT), header);
            cell.setBackgroundColor(new Color(Ink.PANEL.rgb));
            table.addCell(cell);
        }
        for (List<Block.Cell> row : section.rows()) {
            for (int i = 0; i < row.size(); i++) {
                table.addCell(
                        inColumn(cell(row.get(i).text(), 7.5f, false, row.get(i).ink()), headers.get(i)));
            }
        }
        return table;
    }

    private PdfPCell chart(Chart chart) {
        PdfTemplate canvas = writer.getDirectContent().createTemplate(Chart.WIDTH, Chart.HEIGHT);
        for (Chart.Box box : chart.boxes) {
            canvas.setColorFill(new Color(box.ink().rgb));
            canvas.rectangle(
                    (float) box.x(), (float) (Chart.HEIGHT - box.y() - box.height()), (float) box.width(), (float)
                            box.height());
            canvas.fill();
        }
        for (Chart.Label label : chart.labels) {
            ColumnText.showTextAligned(
                    canvas,
                    label.centred() ? Element.ALIGN_CENTER : Element.ALIGN_RIGHT,
                    fonts.phrase(label.text(), Chart.FONT_SIZE, false, Ink.MUTED),
                    (float) label.x(),
                    (float) (Chart.HEIGHT - label.y()),
                    0);
        }
        PdfPCell cell = new PdfPCell(Image.getInstance(canvas), true);
        cell.setBorder(Rectangle.NO_BORDER);
        return cell;
    }

    /** All text goes into cells, because only there does OpenPDF reorder and shape right-to-left scripts. */
    private PdfPCell cell(String text, float size, boolean bold, Ink ink) {
        PdfPCell cell = new PdfPCell(fonts.phrase(text, size, bold, ink));
        cell.setRunDirection(PdfWriter.RUN_DIRECTION_LTR);
        cell.setBorder(Rectangle.NO_BORDER);
        cell.setLeading(0, 1.3f);
        cell.setPadding(0);
        cell.setPaddingBottom(3);
        return cell;
    }

    private static PdfPCell inColumn(PdfPCell cell, Block.Header column) {
        cell.setHorizontalAlignment(column.numeric() ? Element.ALIGN_RIGHT : Element.ALIGN_LEFT);
        cell.setPadding(3);
        cell.setPaddingTop(1);
        cell.setPaddingBottom(5);
        return underlined(cell, Ink.RULE, 0.5f);
    }

    private static PdfPCell underlined(PdfPCell cell, Ink ink, float width) {
        cell.setBorder(Rectangle.BOTTOM);
        cell.setBorderColor(new Color(ink.rgb));
        cell.setBorderWidth(width);
        return cell;
    }

    private static PdfPTable stack(float spaceBefore, PdfPCell... cells) {
        PdfPTable table = table(1, spaceBefore);
        Stream.of(cells).forEach(table::addCell);
        return table;
    }

    private static PdfPTable table(int columns, float spaceBefore) {
        PdfPTable table = new PdfPTable(columns);
        table.setWidthPercentage(100);
        table.setSpacingBefore(spaceBefore);
        return table;
    }
}
