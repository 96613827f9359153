package io.gossamer.control.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.environment.SystemClock;
import io.gossamer.model.Capability;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.RaftView;
import io.gossamer.model.Zone;
import io.gossamer.text.Subnet;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberAddressesTest {
    private static Member member(int number, long capabilities) {
        NodeProfile profile = new NodeProfile(
                "n" + number,
                new Zone("a"),
                "192.0.2." + number,
                new NodePorts(1, 2, 3, 4, 5),
                Map.of(),
                "v",
                0,
                Optional.empty(),
                capabilities);
        return new Member(new NodeId(number, 0), profile, MemberState.ALIVE, 1, 0, List.of(), 1);
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, true",
        "192.0.2.2, true",
        "192.0.2.3, false",
        "127.0.0.1, false",
        "198.51.100.2, true",
        "198.51.100.9, false",
        "203.0.113.7, true",
        "2001:db8::1, true",
        "2001:db8::2, false"
    })
    void onlyAddressesOfMembersCount(String source, boolean member) throws IOException {
        MembershipView view = new MembershipView(
                1,
                new NodeId(1, 0),
                new NodeId(9, 9),
                List.of(member(1, Capability.all()), member(2, 0)),
                Optional.empty(),
                false,
                0);
        MemberAddresses addresses =
                new MemberAddresses(() -> view, () -> List.of(Subnet.parse("203.0.113.0/24")), new SystemClock());
        addresses.onGossip(2, "198.51.100.2");
        addresses.onGossip(9, "198.51.100.9");
        addresses.setVoters(List.of(new RaftView.Voter(new NodeId(5, 0), "", "[2001:db8::1]:7403")));
        assertThat(addresses.isMember(InetAddress.getByName(source))).isEqualTo(member);
    }
}
