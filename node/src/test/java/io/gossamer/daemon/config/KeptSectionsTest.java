package io.gossamer.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.ConfigException;
import io.gossamer.config.RuleFiles;
import io.gossamer.config.SharedConfig;
import io.gossamer.proto.MeshConfigRecord;
import io.gossamer.proto.MeshConfigState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeptSectionsTest {
    private static final String TIMERS = "alerting: {repeat_after: 7h}\n";
    private static final String NEW_SECTIONS = """
            api: {oidc: {issuer: 'https://id.example', client_id: mesh, roles: {admin: [sre]}}}
            metrics:
              rule_groups: [{name: watchdog, rules: [{alert: Alive, expr: up}]}]
              scrape_configs: [{job_name: shop}]
            """;

    private final KeptSections kept = new KeptSections();
    private final MeshConfigState.Builder history = MeshConfigState.newBuilder();

    private static SharedConfig parse(String text) throws ConfigException {
        return SharedConfig.parse(text, "a.yaml", Map.of(), new ArrayList<>());
    }

    private MeshConfigRecord add(int format, String document, String... changed) throws ConfigException {
        return history.addVersionsBuilder()
                .setVersion(history.getVersionsCount())
                .setFormat(format)
                .setDocument(RuleFiles.pack(parse(document)))
                .addAllChanged(List.of(changed))
                .build();
    }

    private String inForce() throws ConfigException {
        return SharedConfig.stored(kept.current(history.build()).getDocument()).yaml();
    }

    @Test
    void anOlderNodeChangesAndRemovesOnlyTheSectionsThatItLists() throws Exception {
        add(1, "alerting: {repeat_after: 1h, external_url: 'https://mesh.example'}\n" + NEW_SECTIONS);
        MeshConfigRecord second = add(0, "alerting: {repeat_after: 1h}", "external_url");
        add(0, TIMERS, "timers");

        assertThat(inForce()).isEqualTo(parse(TIMERS + NEW_SECTIONS).yaml());
        assertThat(SharedConfig.stored(
                                KeptSections.complete(second, history.build()).getDocument())
                        .yaml())
                .isEqualTo(
                        parse("alerting: {repeat_after: 1h}\n" + NEW_SECTIONS).yaml());
    }

    @Test
    void sectionsThatWereRemovedOnPurposeStayRemoved() throws Exception {
        add(1, NEW_SECTIONS);
        add(1, "alerting: {repeat_after: 1h}", "oidc", "rule_groups", "scrape_configs", "timers");
        add(0, TIMERS, "timers");

        assertThat(inForce()).isEqualTo(parse(TIMERS).yaml());
    }

    @Test
    void anUpgradedNodeReplacesItsIncompleteCopy() throws Exception {
        add(1, NEW_SECTIONS);
        MeshConfigRecord held = add(0, TIMERS, "timers");
        MeshConfigRecord whole = kept.current(history.build());

        assertThat(KeptSections.supersedes(whole, held)).isTrue();
        assertThat(KeptSections.supersedes(held, whole)).isFalse();
        assertThat(KeptSections.supersedes(whole, whole)).isFalse();
    }

    @Test
    void nothingIsAddedIfNothingIsMissing() throws Exception {
        add(1, TIMERS);
        while (history.getVersionsCount() < 20) {
            MeshConfigRecord newest = add(0, TIMERS, "timers");
            assertThat(kept.current(history.build())).isEqualTo(newest);
        }
    }

    @Test
    void aNodeOfTheLastReleaseLeavesTheStatusPageInPlace() throws Exception {
        String page = "status_page: {sites: [{name: Shop, target: shop}], note: Back at noon}\n";
        add(KeptSections.FORMAT, page);
        add(2, TIMERS, "timers");

        assertThat(inForce()).isEqualTo(parse(TIMERS + page).yaml());
    }
}
