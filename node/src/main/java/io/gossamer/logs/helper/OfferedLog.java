package io.gossamer.logs.helper;

import java.io.IOException;

/**
 * A log that the helper lists.
 *
 * @param path relative to /var/log
 * @param key its device and inode
 */
public record OfferedLog(String path, String key, long size, long modifiedMillis) {
    String encode() {
        return path + "\0" + key + "\0" + size + "\0" + modifiedMillis;
    }

    static OfferedLog decode(String text) throws IOException {
        String[] fields = text.split("\0", -1);
        if (fields.length != 4 || !fields[2].matches("\\d{1,18}") || !fields[3].matches("-?\\d{1,18}")) {
            throw new IOException("its list of logs is malformed");
        }
        return new OfferedLog(fields[0], fields[1], Long.parseLong(fields[2]), Long.parseLong(fields[3]));
    }
}
