package io.gossamer.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrlTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://web_app:8080 | http://web_app:8080/
            HTTP://Bücher.test:80/café?q=é x#top | http://xn--bcher-kva.test/caf%C3%A9?q=%C3%A9%20x
            https://faß.test/ | https://xn--fa-hia.test/
            http://ａ。test/ | http://a.test/
            http://u:p@w@host/ | http://host/
            http:/host:/a/./b/../%2e%2e/c/.. | http://host/
            http://host\\a\\b | http://host/a/b
            http://host//a%20b/100%?x[]={1} | http://host//a%20b/100%?x[]={1}
            http://0x7f.1/ | http://127.0.0.1/
            http://[fe80::1%25eth0]:81 | http://[fe80::1%25eth0]:81/
            shop.test/health | https://shop.test/health
            localhost:8080/x | http://localhost:8080/x
            """)
    void normalizesLikeABrowser(String written, String expected) {
        Url url = Url.http(written);
        assertThat(url).hasToString(expected);
        assertThat(Url.http(url.withCredentials()).withCredentials()).isEqualTo(url.withCredentials());
        assertThat(url.toUri().getScheme()).isEqualTo(url.scheme());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://host:99999/SECRET | port
            http://host:0/ | port
            http://host/caf\uFFFD | UTF-8 locale
            http://u:SECRET@/ | no host
            http://a..test/ | empty label
            http://a b/ | only letters
            http://256.1.1.1/ | IPv4
            http://[::g]/ | IPv6
            http://::1/ | brackets
            ftp://host/ | http://
            SECRET | scheme
            """)
    void namesTheProblemWithoutTheText(String written, String problem) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Url.http(written))
                .withMessageContaining(problem)
                .withMessageNotContaining("SECRET");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            g | http://a/b/c/g
            ../../../g | http://a/g
            //g | http://g/
            ?y | http://a/b/c/d?y
            '#s' | http://a/b/c/d?q
            https://x/é | https://x/%C3%A9
            """)
    void resolvesReferencesWithoutCredentials(String reference, String expected) {
        assertThat(Url.http("http://u:p@a/b/c/d?q").resolve(reference).withCredentials())
                .isEqualTo(expected);
    }

    @Test
    void credentialsBecomeBasicAuthentication() {
        assertThat(Url.http("http://Aladdin:open%20sesame@a/").basicAuthorization())
                .contains("Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==");
    }
}
