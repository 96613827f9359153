package io.gossamer.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialMaskerTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "X-Consul-Token: §",
                "GET /x?user%5Bpassword%5D=§&a=1",
                "{\\x22password\\x22:\\x22§\\x22}",
                "[password] => §",
                "redis-cli -h db -a § ping",
                "sshpass -p § ssh -p 22 db",
                "docker login -u bob -p §",
                "https://hooks.slack.com/services/T0/B0/§",
                "https://api.telegram.org/bot123:§/sendMessage",
                "{\"name\":\"DB_PASSWORD\",\"value\":\"§\"}",
                "-----BEGIN PRIVATE KEY-----\n§-----END PRIVATE KEY-----",
                "Access denied (using password: YES)",
                "TTY=pts/0 ; PWD=/srv ; USER=root"
            })
    void masksTheSecretAndNothingElse(String line) {
        assertThat(CredentialMasker.mask(line.replace("§", "hunter2hunter2hunter2")))
                .isEqualTo(line.replace("§", "REDACTED"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /wp-login.php?action=rp&key=§&login=bob HTTP/1.1",
                "key=§&login=bob",
                "{\"uri\":\"/a?b=1\\u0026key=§\\u0026c=2\"}",
                "/login?next=%2Fwp-login.php%3Fkey%3D§%26login%3Dbob",
                "/callback?code=§&state=1",
                "/activate?activation_key=§",
                "GET /accounts/reset/MQ/§/ 200",
                "GET /reset-password/§?email=a",
                "GET /passwords/§/edit",
                "GET /resetPassword/§ and /forgot-password/§",
                "GET /login?next=https%3A%2F%2Fa.example%2Freset-password%2F§&a=1",
                "GET /docs/reset-password/how-to-reset-your-password",
                "update \"users\" set \"password\" = $1, \"token\" = '§'",
                "GET /user/reset/12/1798900000/§/login",
                "/auth/action?mode=resetPassword&oobCode=§&lang=en",
                "/auth/confirm?token_hash=§&type=recovery",
                "update `users` set `password` = §, `name` = Bob where `id` = 1",
                "update `users` set `password` = ?, `name` = ?",
                "VALUES ($1, $2)  [[\"email\", \"a\"], [\"password_digest\", \"§\"]]",
                "required fields: [\"password\", \"email\"]",
                "DETAIL:  Failing row contains (§).",
                "DETAIL:  Key (api_token)=(§) already exists.",
                "Duplicate entry '§' for key 'users.users_api_token_unique'",
                "Duplicate entry 'bob' for key 'users.name'",
                "GET /a?sort_key=name&code=404&monkey=1",
                "cache miss key=user:7 code=connection_refused_by_peer",
                "INSERT INTO users (name, password) VALUES ($1, $2::text, now())",
                "insert into `users` (`name`, `password`) values (?, ?), (?, ?)",
                "INSERT INTO orders (name, password_changed_at) VALUES ('bob', '2026-01-02')"
            })
    void masksTheSecretsOfLinksAndRefusedRows(String line) {
        masksTheSecretAndNothingElse(line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            STATEMENT:  INSERT INTO users (name, password) VALUES (§) RETURNING id | 'bob', 'a)b''c'
            INSERT INTO wp_users(user_pass,user_login) VALUES(§);                  | md5(concat('a', 'b')),'bob'),('c','d'
            (SQL: insert into "users" ("name", "password") values (§))             | Smith, Bob, $2y$12$abc
            (SQL: insert into `users` (`name`, `password`) values (§)) at a.php    | Bob :), abc
            INSERT INTO "user"("password") VALUES ($1) -- PARAMETERS: [§] failed   | "a]b"
            update "users" set "password" = §, "name" = Bob                        | $2y$12$abc
            update "users" set "password" = E'§' where id = 1                      | a b''c
            INSERT INTO users (name, password) SELECT id, § FROM dual; -- don't    | 'bob', 7, 'a''b'
            INSERT INTO users (name, password) (SELECT name, § FROM old)           | 'hunter2'
            DETAIL:  parameters: $1 = §                                            | 'bob', $2 = NULL, $3 = 'a'', b'
            {"detail":"Parameters: $1 = §","pid":7}                                | 'hunter2'
            CONTEXT:  unnamed portal parameter $2 = §                              | 'hunter2'
            INSERT INTO users (password_hash, name) VALUES (§                      | 'cut sho
            [SQL: INSERT INTO users (name, token) VALUES (?, ?)] [parameters: (§)] | 'bob', 'abc'
            """)
    void masksARowThatHasASecretColumn(String statement, String values) {
        assertThat(CredentialMasker.mask(statement.replace("§", values))).isEqualTo(statement.replace("§", "REDACTED"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"app:a/b+c==", "app:/abc", ":12ab/cd", "app:what?now", "app:1234567/x", "app:a#b"})
    void masksAPasswordThatAUrlDoesNotEscape(String userInfo) {
        assertThat(CredentialMasker.mask("cannot reach postgres://" + userInfo + "@db:5432/shop as bob@example.org"))
                .isEqualTo("cannot reach postgres://REDACTED@db:5432/shop as bob@example.org");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://npm:4873/@scope/name",
                "https://example.org/users/a:b/c@d",
                "mongodb://a:27017,b:27017/shop?appName=x@y",
                "http://[::1]:80/a@b",
                "file://C:/Users/a@b",
                "docker-pullable://nginx:stable/x@sha256:abc",
                "INSERT INTO users (name, password) SELECT name, password FROM old",
                "INSERT INTO users (name, town) SELECT name, 'Cork' FROM old"
            })
    void leavesPortsPathsAndColumnsAlone(String text) {
        assertThat(CredentialMasker.mask(text)).isEqualTo(text);
    }
}
