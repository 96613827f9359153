package io.gossamer.host.databases;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every value in these statements is {@code secret} or {@code 42}. A {@code ¶} stands for a line break. */
class StatementShapeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            SELECT  *¶FROM t1 WHERE a = 'secret' AND b = 42        | SELECT * FROM t1 WHERE a = ? AND b = ?
            SELECT 'it''s secret' AS a                             | SELECT ? AS a
            SELECT E'secret\\' secret' AS a, e'\\\\' AS b          | SELECT ? AS a, ? AS b
            SELECT 'secret\\', 'secret' FROM t                     | SELECT ? …
            SELECT 'secret\\' secret' FROM t                       | SELECT ? …
            SELECT 'secret\\\\' FROM t                             | SELECT ? FROM t
            SELECT E'secret'¶'secret\\' secret' FROM t             | SELECT ? ? …
            SELECT type'secret\\', 'secret'                        | SELECT type? …
            SELECT $$secret ' secret$$ AS a, $x$ $$secret$$ $x$ b  | SELECT ? AS a, ? b
            SELECT a$b$ FROM t WHERE c = $1 AND d = '$b$ secret'   | SELECT a$b$ FROM t WHERE c = ? AND d = ?
            SELECT U&'secret' a, X'42' b, N'secret' c, true d      | SELECT ? a, ? b, ? c, ? d
            SELECT 42.5e+42 a, .42 b, 0x42 c, 42_000 d             | SELECT ? a, ? b, ? c, ? d
            SELECT a /* secret /* it's */ secret */ FROM t         | SELECT a FROM t
            SELECT a -- it's secret¶FROM t WHERE b = 'secret'      | SELECT a FROM t WHERE b = ?
            SELECT "it's", a #> '{secret}' FROM "T" WHERE b = '--' | SELECT "it's", a #> ? FROM "T" WHERE b = ?
            SELECT a FROM t WHERE b IN (42, -42, NULL,'secret')    | SELECT a FROM t WHERE b IN (?)
            INSERT INTO t VALUES (42, 'secret'), (42, DEFAULT)     | INSERT INTO t VALUES (?)
            INSERT INTO t VALUES (42, 'secret'), (42, 'secret      | INSERT INTO t VALUES (?)
            INSERT INTO t VALUES (42, 'secret'), (42,              | INSERT INTO t VALUES (?)
            INSERT INTO t VALUES (42, 'secret'),                   | INSERT INTO t VALUES (?)
            SELECT pg_sleep(42), 'secret', 42                      | SELECT pg_sleep(?), ?
            SAVEPOINT s14042_x1                                    | SAVEPOINT s?_x1
            ALTER ROLE app PASSWORD 'secret'                       | ALTER ROLE app PASSWORD ?
            """)
    void postgres(String statement, String shape) {
        check(Dialect.POSTGRESQL, statement, shape);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            SELECT `it's` FROM t WHERE a = "secret's" AND b = 42   | SELECT `it's` FROM t WHERE a = ? AND b = ?
            SELECT "secret""secret" a, 'secret\\"\\\\' b           | SELECT ? a, ? b
            SELECT 'secret\\' secret' FROM t                       | SELECT ? …
            SELECT "secret\\", "secret" FROM t                     | SELECT ? …
            SELECT e'secret\\', 'secret' FROM t                    | SELECT ? …
            SELECT _utf8mb4'secret' a, x'42' b, 0x42 c             | SELECT ? a, ? b, ? c
            SELECT a # it's secret¶FROM t -- it's secret¶LIMIT 42  | SELECT a FROM t LIMIT ?
            SELECT a--'secret¶secret' FROM t                       | SELECT a--? FROM t
            SELECT a /* secret /* */ + '*/ secret' FROM t          | SELECT a + ? FROM t
            SELECT /*!40001 SQL_NO_CACHE */ a FROM t               | SELECT a FROM t
            SELECT /*!50000 'secret*/ secret' */ FROM t            | SELECT …
            SELECT $a$ secret $a$ FROM t                           | SELECT ? …
            """)
    void mysql(String statement, String shape) {
        check(Dialect.MARIADB, statement, shape);
    }

    /** A server cuts a long statement off anywhere. */
    private static void check(Dialect dialect, String statement, String shape) {
        String sql = statement.replace('¶', '\n');
        assertThat(StatementShape.of(sql, dialect)).isEqualTo(shape);
        for (int end = 0; end < sql.length(); end++) {
            assertThat(StatementShape.of(sql.substring(0, end), dialect)).doesNotContain("sec", "42");
        }
    }

    @Test
    void aLongStatementIsCutAndHasNoControlCharacters() {
        assertThat(StatementShape.of("SELECT \033 " + "a, ".repeat(100_000), Dialect.POSTGRESQL))
                .hasSize(StatementShape.LENGTH_MAX)
                .doesNotContain("\033");
        assertThat(StatementShape.of("INSERT INTO t VALUES " + "(1,'a'),".repeat(100_000), Dialect.MARIADB))
                .isEqualTo("INSERT INTO t VALUES (?)");
    }
}
