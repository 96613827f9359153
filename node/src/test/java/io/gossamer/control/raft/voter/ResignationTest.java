package io.gossamer.control.raft.voter;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.control.raft.ratis.RatisDivision.Peer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who votes when a leader has left for good: those who are left must be able to decide. */
class ResignationTest {
    @ParameterizedTest
    @CsvSource({
        "a b c,      b c,      b c",
        "a b c,      c,        c",
        "a b c,      '',       b c",
        "a b c d e,  b c d e,  b c d e",
        "a b c d e,  b c d,    b c d e",
        "a b c d e,  b c,      b",
        "a b c d e,  e,        e",
        "a b,        b,        b",
    })
    void heirsCanDecide(String voters, String there, String expected) {
        List<String> heirs = Resignation.heirs(peers(voters), "a", peers(there)::contains).stream()
                .map(Peer::id)
                .toList();
        assertThat(String.join(" ", heirs)).isEqualTo(expected);
    }

    private static List<Peer> peers(String ids) {
        return Arrays.stream(ids.split(" "))
                .filter(id -> !id.isEmpty())
                .map(id -> new Peer(id, id + ":1"))
                .toList();
    }
}
