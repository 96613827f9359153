package io.gossamer.config;

import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import java.nio.file.Path;
import java.util.List;

/**
 * Declares one configuration key, or one field of a nested mapping.
 *
 * @param path the dotted path, or the plain name of a field
 * @param defaultText the default as a user would write it; empty if there is none
 * @param advice one line of documentation for config/gossamer.yaml
 * @param secret the value is never printed and can also be read from the file named by {@code <path>_file}
 * @param isReloadable a running daemon applies a change without a restart
 */
public record ConfigKey<T>(
        String path, ValueType<T> type, String defaultText, String advice, boolean secret, boolean isReloadable) {
    /** A key with a default, such as {@code 10s}, {@code []} or <code>{}</code>. */
    public static <T> ConfigKey<T> of(String path, ValueType<T> type, String defaultText, String advice) {
        return new ConfigKey<>(path, type, defaultText, advice, false, false);
    }

    /** A key without a default. Read it with {@link ConfigValues#find}. */
    public static <T> ConfigKey<T> optional(String path, ValueType<T> type, String advice) {
        return of(path, type, "", advice);
    }

    /** A field without a default: required if read with {@link ConfigValues#get}, optional if read with {@code find}. */
    public static <T> ConfigKey<T> field(String name, ValueType<T> type) {
        return of(name, type, "", "");
    }

    /** A field with a default. */
    public static <T> ConfigKey<T> field(String name, ValueType<T> type, String defaultText) {
        return of(name, type, defaultText, "");
    }

    /** This key, masked in all output and with a {@code _file} companion. */
    public ConfigKey<T> asSecret() {
        return new ConfigKey<>(path, type, defaultText, advice, true, isReloadable);
    }

    /** This key, applied by a reload. Changes to other keys are reported as needing a restart. */
    public ConfigKey<T> reloadable() {
        return new ConfigKey<>(path, type, defaultText, advice, secret, true);
    }

    ConfigKey<Path> fileKey() {
        return optional(path + "_file", Scalars.path(), "Read " + path + " from this file instead.");
    }

    /** The keys that this declaration lets a user write. */
    List<ConfigKey<?>> withCompanion() {
        return secret ? List.of(this, fileKey()) : List.of(this);
    }

    String section() {
        return path.substring(0, path.lastIndexOf('.'));
    }

    String name() {
        return path.substring(path.lastIndexOf('.') + 1);
    }
}
