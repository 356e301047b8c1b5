package io.binnacle.member.replication.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.MemberIds;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.MemberSetup;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cluster was founded on hosts 1 to 3, with the token "old". */
class ClusterTokenTest {

    private static final long CLUSTER = MemberIds.cluster(List.of(founder(1), founder(2), founder(3)));

    @Test
    void theFoundersAddressesShowTheTokenAmongThoseOfLaterMembers() {
        assertThat(founded("old", 4, addedAt(1, 4, 2, 5, 3))).isTrue();
        assertThat(founded("new", 4, addedAt(1, 4, 2, 5, 3))).isFalse();
    }

    @Test
    void anAddressThatOnlyTheFlagsNameCountsToo() {
        assertThat(founded("old", 3, addedAt(1, 2, 4))).isTrue();
        assertThat(founded("old", 4, addedAt(1, 2, 4))).isFalse();
    }

    @Test
    void oneFounderShowsTheTokenThroughSixtyFourRejoins() {
        long id = founder(1);
        for (int rejoins = 0; rejoins <= 64; rejoins++) {
            assertThat(founded("old", 4, List.of(member(id, 1)))).isTrue();
            assertThat(founded("new", 4, List.of(member(id, 1)))).isFalse();
            id = MemberIds.successor(id);
        }
    }

    @Test
    void onlyTheFirstTenAddressesAreCombined() {
        assertThat(founded("old", 10, addedAt(descendingFrom(10)))).isTrue();
        assertThat(founded("old", 11, addedAt(descendingFrom(11)))).isFalse();
    }

    private static int[] descendingFrom(int host) {
        return IntStream.range(0, host).map(at -> host - at).toArray();
    }

    private static boolean founded(String token, int host, List<Member> members) {
        var flags = new MemberSetup.Cluster(urls(host), Map.of("m" + host, urls(host)), token, false, 1, false, null);
        return ClusterToken.founded(flags, CLUSTER, members);
    }

    private static List<Member> addedAt(int... hosts) {
        return Arrays.stream(hosts)
                .mapToObj(host -> member(MemberIds.added(urls(host), 1), host))
                .toList();
    }

    private static Member member(long id, int host) {
        return new Member(id, urls(host), false, "m" + host, List.of());
    }

    private static long founder(int host) {
        return MemberIds.member(urls(host), "old");
    }

    private static List<String> urls(int host) {
        return List.of("http://10.0.0." + host + ":2380");
    }
}
