package io.gossamer.notify;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class PersonalDataTest {
    /** Angle quotes surround what is masked. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop reports \"Duplicate entry '«ann@example.org»' for key 'email'\"; 40% fail",
                "shop reports \"Duplicate entry '«O'Bri…»\"; 40% fail",
                "no account for «ann.lee+x@mail.example.org». Nor for «bob@exam»…",
                "DETAIL: Key (name, born)=(«Ann, 1990-01-01») already exists.",
                "\"invalid input syntax for type integer: '«4111 1111»'\"",
                "\"failed: INSERT INTO users (name, age) VALUES («'Ann', 41»)\"; n=3",
                "\"slow: select * from users where name = '«Ann Lee»' and pin=«1234» and id = ?\"; loss > 3%",
                "db.execute(\"SELECT id FROM users WHERE name = '«Ann O'Brien Lee»' AND town = '«Cork»'\")",
                "E11000 duplicate key error index: name_1 dup key: { «name: 'Ann'» }",
                "postgresql@15-main.service failed: Access denied for user 'shop'@'10.0.0.7' in api@docker",
                "Table 'shop.orders' doesn't exist; cannot connect to root@10.0.0.7"
            })
    void valuesAreMaskedAndNamesAreNot(String marked) {
        assertThat(PersonalData.mask(marked.replaceAll("[«»]", ""))).isEqualTo(marked.replaceAll("«.*?»", "REDACTED"));
    }
}
