package io.gossamer.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigSectionTest {
    private record Sample(int size, List<String> logins) {}

    private static final ConfigKey<String> NAME = ConfigKey.field("name", Scalars.line());
    private static final ConfigKey<String> PASSWORD =
            ConfigKey.field("password", Scalars.line()).asSecret();
    private static final ConfigKey<Integer> SIZE = ConfigKey.of("sample.size", Scalars.whole(0, 9), "1", "Size.");
    private static final ConfigKey<List<ConfigValues>> USERS = ConfigKey.of(
                    "api.users", Plurals.list(ConfigValues.mapping(NAME, PASSWORD)), "[]", "Users.")
            .reloadable();
    private static final ConfigSection<Sample> SECTION = ConfigSection.of(List.of(SIZE, USERS), (values, context) -> {
        List<String> logins = new ArrayList<>();
        for (ConfigValues user : values.get(USERS)) {
            logins.add(user.get(NAME) + ":" + user.find(PASSWORD).orElse(""));
        }
        if (values.get(SIZE) == 0) {
            context.warn("size is zero");
        }
        return new Sample(values.get(SIZE), logins);
    });

    @TempDir
    Path dir;

    @Test
    void readsVariablesAndFlagsAndMasksSecrets() throws Exception {
        LoadedConfig loaded = load(
                "sample: {size: 2}",
                Map.of("GOSSAMER_SAMPLE__SIZE", "0"),
                Map.of("api.users", "[{name: a, password: hunter2}]"));

        assertThat(loaded.config().section(SECTION)).isEqualTo(new Sample(0, List.of("a:hunter2")));
        assertThat(loaded.config().warnings()).contains("size is zero");
        assertThat(loaded.dump() + loaded.config()).doesNotContain("hunter2");
        assertThatThrownBy(() -> load(loaded.dump())).hasMessageContaining("api.users.password: is the mask");
    }

    @Test
    void readsSecretFilesBesideTheConfigurationAndDumpsThemByName() throws Exception {
        Files.writeString(dir.resolve("pw"), "\uFEFFcorrect-horse-battery\r\n");
        LoadedConfig loaded = load("network: {secret_file: pw}\napi: {users: [{name: a, password_file: pw}]}");

        assertThat(loaded.config().network().secret()).isEqualTo("correct-horse-battery");
        assertThat(loaded.config().section(SECTION).logins()).containsExactly("a:correct-horse-battery");
        assertThat(loaded.dump()).doesNotContain("horse");
        assertThat(load(loaded.dump()).config()).isEqualTo(loaded.config());
    }

    @Test
    void nestedErrorsNameTheirLine() {
        String start = "api:\n  users:\n    - name: a\n";
        assertThatThrownBy(() -> load(start + "      pasword: x"))
                .hasMessageContaining(":4: api.users.pasword: unknown key");
        assertThatThrownBy(() -> load(start + "    - password: x")).hasMessageContaining(":4: name: is required");
        assertThatThrownBy(() -> load(start + "      password_file: x"))
                .hasMessageContainingAll(":4: ", "no such file");
    }

    @Test
    void onlyKeysThatAreNotReloadableNeedARestart() throws Exception {
        GossamerConfig plain = load("").config();
        GossamerConfig changed =
                load("sample: {size: 2}\napi: {users: [{name: a}]}").config();

        assertThat(Restart.neededFor(changed, plain)).containsExactly("sample.size");
        assertThat(Restart.neededFor(plain, changed)).containsExactly("sample.size");
        assertThat(Restart.neededFor(changed, changed)).isEmpty();
    }

    @Test
    void findsRegisteredSectionsAndRejectsDuplicates() throws Exception {
        GossamerConfig config =
                ConfigLoader.load(Optional.empty(), Map.of(), Map.of("plugins.directory", dir.toString()));

        assertThat(config.section(PluginsConfig.SECTION).directory()).contains(dir);
        assertThatThrownBy(() -> new ConfigRegistry(List.of(() -> SECTION, () -> SECTION)))
                .hasMessageContaining("declared twice");
    }

    private LoadedConfig load(String text) throws Exception {
        return load(text, Map.of(), Map.of());
    }

    private LoadedConfig load(String text, Map<String, String> environment, Map<String, String> flags)
            throws Exception {
        Path file = Files.writeString(dir.resolve("gossamer.yaml"), text);
        return new ConfigLoader(new ConfigRegistry(List.of(() -> SECTION)))
                .read(Optional.of(file), environment, flags, HostDefaults.ofThisHost(environment));
    }
}
