package io.gossamer.calls.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.text.Routes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which words of messages, paths and names leave the observer. */
class KnownTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            Duplicate entry 'o'brien' for key 'users.name'             | false | Duplicate entry '…' for key 'users.name'
            Duplicate entry 'a' for key 'alice' for key 'PRIMARY'      | false | Duplicate entry '…' for key 'PRIMARY'
            Duplicate entry 'a' for key 'alice' fo                     | true  | Duplicate entry '…
            syntax error at or near "a" alice "b"                      | false | syntax error at or near "…"
            Table 'shop.order_items' doesn't exist                     | false | Table 'shop.order_items' doesn't exist
            role "alice" does not exist                                | false | role "…" does not exist
            column "hunter" does not exist                             | false | column "…" does not exist
            column "created_at" does not exist                         | false | column "created_at" does not exist
            could not extend file "base/5/1": No space left on device  | false | could not extend file "base/5/1": No space left on device
            NOGROUP No such key 'hunter' or consumer group 'g' in XREAD | false | NOGROUP No such key '…' or consumer group '…'
            out of memory for alice                                    | false | out of memory
            4.2.2 <alice@example.com> Quota exceeded (alice)           | false | 4.2.2 <…> Quota exceeded
            Mailbox full for alice                                     | false | ^^
            Mailbox full for alice                                     | true  | ^^
            Relation »alice« fehlt                                     | false | ^^
            """)
    void aMessageIsQuotedAsFarAsItsFormIsKnown(String message, boolean cut, String text) {
        assertThat(ErrorText.of(message, cut)).isEqualTo(text);
    }

    @Test
    void noFormPassesOnWhatAClientHasSent() {
        for (String form : ErrorForms.ALL) {
            String message = form.replace("{name}", "orders").replaceAll("\\{\\w*}", "zqxjvk") + " zqxjvk";

            assertThat(ErrorText.of(message, false)).as(form).isNotEmpty().doesNotContain("zqxjvk");
            for (int length = 0; length < message.length(); length++) {
                assertThat(ErrorText.of(message.substring(0, length), true))
                        .as(form)
                        .doesNotContain("zq");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/, /",
        "/reset/qzkxwvbnmlkjh, /reset/{id}",
        "/users/first.last, /users/{id}",
        "/users/alice/orders, /users/{id}/orders",
        "/alice, /{id}",
        "/api/v2/shippingRates, /api/v2/shippingRates",
        "/wp-login.php, /wp-login.php",
        "/.well-known/acme-challenge/x1, /.well-known/acme-challenge/{id}",
        "/a/b/c/d, /{id}/{id}/{id}/*",
        "/alice/photo.png, /*.png"
    })
    void aRouteKeepsOnlyKnownWords(String path, String route) {
        assertThat(Vocabulary.route(Routes.pattern("GET", path))).isEqualTo("GET " + route);
    }

    @ParameterizedTest
    @CsvSource({
        "9.113.0.203.hunter.zen.dq.spamhaus.net, *.spamhaus.net",
        "db-2.shop.svc.cluster.local, db-2.shop.svc.cluster.local",
        "hunter.api.example.com, *.api.example.com",
        "kasse.internal, kasse.internal",
        "kasse, kasse",
        "'', ''",
        ".a..b, *..b"
    })
    void aDomainKeepsOnlyKnownLabels(String name, String kept) {
        assertThat(Vocabulary.domain(name)).isEqualTo(kept);
    }
}
