package io.gossamer.logs.format;

import java.util.regex.Matcher;

/** The error log of MySQL and MariaDB. */
final class MysqlFormat extends HeaderFormat {
    MysqlFormat() {
        super(
                "mysql",
                " ++(?<thread>\\d++) \\[(?<level>Note|Warning|ERROR|System)] (?:\\[MY-\\d++] \\[(?<logger>\\w++)] )?");
    }

    @Override
    void refine(ParsedLine line, Matcher header) {
        if (header.group("level").equals("System")) {
            line.setLevel("notice");
        }
    }

    @Override
    public boolean continues(ParsedLine first, ParsedLine next) {
        return next.hasNoHeader();
    }
}
