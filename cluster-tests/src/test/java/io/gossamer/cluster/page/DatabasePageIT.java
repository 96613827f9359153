package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.hosts.DatabaseHost;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pages of a host and of its server show what happens inside a real PostgreSQL. */
@Tag("extended")
@NeedsBrowser
class DatabasePageIT {
    @Test
    void statementsAndLocksAreShownOnADesktopAndOnAPhone() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        try (DatabaseHost db = new DatabaseHost()) {
            db.createPostgres();
            db.startDaemon();
            db.connect(DatabaseHost.POSTGRES);
            for (int i = 0; i < 2; i++) {
                db.shopSession(
                        5432,
                        "BEGIN; UPDATE orders AS \"<img src=x>a_name_that_is_much_too_long_for_the_width_of_a_phone\" SET state = 'hunter2';");
            }
            Await.until("a recorded statement", 60, () -> db.gossamer("queries").contains("SESSIONS"));
            Await.untilEmpty(
                    "the server on the map",
                    60,
                    () -> Stream.of(db.host.run("curl -s 127.0.0.1:7405/api/v1/dependencies"))
                            .filter(map -> !map.contains("PostgreSQL on db-1"))
                            .toList());
            Process forward = db.host.forward(port);
            try (Browser browser = new Browser(port)) {
                for (String view : new String[] {"node/db-1", "service/PostgreSQL on db-1"}) {
                    for (int width : new int[] {1440, 375}) {
                        browser.size(width, 900);
                        browser.open("#/" + view);
                        browser.awaitText("#databases tbody", "UPDATE orders AS \"<img src=x>");
                        browser.script("document.querySelector('#databases').scrollIntoView({ block: 'center' })");
                        browser.screenshot(Path.of("target/page/database-" + view.charAt(0) + width + ".png"));
                        assertThat(browser.text("#databases"))
                                .contains(
                                        "Inside PostgreSQL on db-1", "1 session waiting for a lock", "3 of 20", "Usual")
                                .containsPattern("Holder: session \\d+ of shop from 127.0.0.1, idle in transaction")
                                .doesNotContain("hunter2");
                        assertThat(browser.script("""
                                return [document.documentElement, document.querySelector('#databases .scroll')]
                                    .some((box) => box.scrollWidth > box.clientWidth)"""))
                                .as("scrolls sideways at %d px", width)
                                .isEqualTo(false);
                        assertThat(browser.violations()).isEmpty();
                    }
                }
                assertThat(browser.consoleErrors()).isEmpty();
            } finally {
                forward.destroy();
            }
        }
    }
}
