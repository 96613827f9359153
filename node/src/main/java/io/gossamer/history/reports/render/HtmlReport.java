package io.gossamer.history.reports.render;

import io.gossamer.proto.NetworkReport;
import java.util.List;
import java.util.Locale;

/** Renders a report as one HTML file with inline SVG, no scripts and no external resources. */
public final class HtmlReport {
    private static final String STYLE = """
            body{font:15px/1.45 system-ui,sans-serif;color:var(--text);background:#fff;max-width:980px;margin:0 auto;padding:32px 20px}
            header{border-bottom:2px solid var(--accent)}h1{font-size:30px;margin:0}h2{font-size:19px;margin:32px 0 4px;break-after:avoid}
            p{margin:10px 0}h2+p{margin-top:0;font-size:14px}h1,p{overflow-wrap:anywhere}
            .tiles{display:grid;grid-template-columns:repeat(auto-fit,minmax(150px,1fr));gap:10px;margin-top:16px}
            .tiles div{background:var(--panel);padding:12px 14px;border-radius:6px;font-size:13px}.tiles b{display:block;font-size:25px}
            .charts{display:grid;grid-template-columns:1fr 1fr;gap:14px}@media(max-width:640px){.charts{grid-template-columns:1fr}}
            figure{margin:0}figure,tr{break-inside:avoid}figcaption{font-size:14px;font-weight:600}svg text{fill:var(--muted)}
            .scroll{overflow-x:auto}table{width:100%;min-width:640px;border-collapse:collapse;font-size:14px;font-variant-numeric:tabular-nums}
            th,td{padding:6px 8px;text-align:left;vertical-align:top;border-bottom:1px solid var(--rule)}td{overflow-wrap:anywhere}
            th{background:var(--panel)}.number{text-align:right;white-space:nowrap}
            @media screen and (max-width:680px){table,tbody,tr{display:block;min-width:0}thead{display:none}
            tr{padding:6px 0;border-bottom:1px solid var(--rule)}td,td.number{display:flex;padding:2px 0;border:0;text-align:left;white-space:normal}
            td::before{content:attr(data-label);flex:0 0 7.5em;color:var(--muted)}}
            """;

    private final Markup html;

    private HtmlReport(String title) {
        html = new Markup(title);
    }

    public static String render(NetworkReport report) {
        HtmlReport page = new HtmlReport(report.getTitle());
        for (Ink ink : Ink.values()) {
            page.html.add(":root{--%1$s:%2$s}.%1$s{color:%2$s}", name(ink), ink.css());
        }
        page.html.raw(STYLE).raw("</style></head><body><main>\n");
        ReportLayout.blocks(report).forEach(page::block);
        return page.html.raw("</main></body></html>\n").toString();
    }

    private static String name(Ink ink) {
        return ink.name().toLowerCase(Locale.ROOT);
    }

    private void block(Block block) {
        if (block instanceof Block.Title title) {
            html.add("<header><h1>%s</h1><p class=\"muted\">%s</p></header>", title.text(), title.subtitle());
        } else if (block instanceof Block.Notice notice) {
            html.add("<p class=\"%s\">%s</p>", name(notice.ink()), notice.text());
        } else if (block instanceof Block.Tiles tiles) {
            html.add("<div class=\"tiles muted\">");
            tiles.tiles()
                    .forEach(tile -> html.add(
                            "<div>%s<b class=\"%s\">%s</b>%s</div>",
                            tile.label(), name(tile.value().ink()), tile.value().text(), tile.comparison()));
            html.add("</div>");
        } else if (block instanceof Block.Charts charts) {
            html.add("<h2>%s</h2><p class=\"muted\">%s</p><div class=\"charts\">", charts.heading(), charts.caption());
            charts.charts().forEach(this::chart);
            html.add("</div>");
        } else if (block instanceof Block.Section section) {
            section(section);
        }
        html.add("\n");
    }

    private void section(Block.Section section) {
        html.add("<h2>%s</h2><p class=\"muted\">%s</p>", section.heading(), section.caption());
        if (section.rows().isEmpty()) {
            return;
        }
        html.add("<div class=\"scroll\" tabindex=\"0\"><table><thead><tr>");
        double total =
                section.headers().stream().mapToDouble(Block.Header::width).sum();
        section.headers()
                .forEach(header -> html.add(
                        "<th scope=\"col\" class=\"%s\" style=\"width:%.0f%%\">%s</th>",
                        header.numeric() ? "number" : "", 100 * header.width() / total, header.text()));
        html.add("</tr></thead><tbody>");
        for (List<Block.Cell> row : section.rows()) {
            html.add("<tr>");
            for (int i = 0; i < row.size(); i++) {
                html.add(
                        "<td data-label=\"%s\" class=\"%s%s\">%s</td>",
                        section.headers().get(i).text(),
                        name(row.get(i).ink()),
                        section.headers().get(i).numeric() ? " number" : "",
                        row.get(i).text());
            }
            html.add("</tr>\n");
        }
        html.add("</tbody></table></div>");
    }

    private void chart(Chart chart) {
        html.add(
                "<figure><figcaption>%1$s</figcaption><svg role=\"img\" aria-label=\"%1$s\" viewBox=\"0 0 %2$d %3$d\" font-size=\"%4$.1f\">",
                chart.title, Chart.WIDTH, Chart.HEIGHT, Chart.FONT_SIZE);
        chart.boxes.forEach(box -> html.add(
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"%s\"/>",
                box.x(), box.y(), box.width(), box.height(), box.ink().css()));
        chart.labels.forEach(label -> html.add(
                "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>",
                label.x(), label.y(), label.centred() ? "middle" : "end", label.text()));
        html.add("</svg></figure>\n");
    }
}
