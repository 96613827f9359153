package io.gossamer.config;

/** config/gossamer.yaml, written from the schema: every key with advice, type and default, all of them commented out. */
public final class ConfigDocument {
    static final int COMMENT_COLUMN = 40;
    private static final String HEADING = """
            # Gossamer configuration reference: every key with its default. Set only the keys you want to change.
            # An unknown key or invalid value is an error that names its line.
            #
            #   gossamer config check FILE     validate a file
            #   gossamer config dump           show the effective values and where each comes from
            #
            # Flags override environment variables, which override this file. The variable for network.ports.http is
            # GOSSAMER_NETWORK__PORTS__HTTP (two underscores between levels). There, write lists as a,b and mappings as
            # k=v,k=v, or use inline YAML.
            # Durations: 200ms 10s 1h30m 2w. Sizes: 512KiB 1.5GiB 10GB. Ratios: 0.05 or 5%.
            """;

    private ConfigDocument() {}

    public static String render() {
        StringBuilder out = new StringBuilder(HEADING);
        String open = "";
        for (ConfigKey<?> key : ConfigRegistry.INSTALLED.writable()) {
            String section = key.section();
            if (!section.equals(open)) {
                out.append(section.split("\\.", 2)[0].equals(open.split("\\.", 2)[0]) ? "" : "\n");
                LoadedConfig.Sections.open(out, open, section);
                open = section;
            }
            String indent = LoadedConfig.Sections.indent(section);
            String line = indent + "# " + key.name() + ": " + key.defaultText();
            out.append(indent).append("# ").append(key.advice()).append('\n');
            out.append(line).append(" ".repeat(Math.max(2, COMMENT_COLUMN - line.length())));
            out.append("# ").append(key.type().describe()).append('\n');
        }
        return out.toString();
    }
}
