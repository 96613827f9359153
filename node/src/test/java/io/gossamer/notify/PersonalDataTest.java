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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "card «4111111111111111» declined; card=«4111-1111-1111-1111», «3782 822463 10005» and «4111 1111» …",
                "no account «DE89370400440532013000» or «GB29 NWBK 6016 1331 9268 19»",
                "SMS to «+44 20 7946 0958» failed, then «(202) 555-0143» and phone=«02079460958»",
                "client: «203.0.113.7», upstream: 10.0.0.7:8080, peer [«2001:db8::1»]:443",
                "2026-01-05 14:02:11 +0000 pid 31337: 1073741824 bytes exhausted on ports 8080 8081 after 30000 ms"
            })
    void aQuotationLosesItsLongNumbersAndPublicAddresses(String marked) {
        assertThat(PersonalData.maskQuotation(marked.replaceAll("[«»]", "")))
                .isEqualTo(marked.replaceAll("«.*?»", "REDACTED"));
    }
}
