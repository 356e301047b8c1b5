package io.binnacle.client.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.url.IpLiterals;
import io.binnacle.base.url.Lookups.Found;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReverseResolverTest {
    private static final List<String> HOSTS = List.of(
            "# 10.0.0.1 commented", "10.0.0.1\tn1 n1.peers.test # note", "10.0.0.11 other", "", " 10.0.0.1 n1.test.");

    private static Found<String> lookUp(FakeNameServer server, String sources, String address) {
        ResolverSettings settings =
                new ResolverSettings(List.of(server.address()), List.of(), 1, 10_000, 1, false, false);
        return new ReverseResolver(HOSTS, List.of(sources), settings).lookUp(IpLiterals.parse(address));
    }

    @Test
    void everyValidPointerIsANameAndLivesAsLongAsItsRecord() throws IOException {
        try (FakeNameServer server =
                new FakeNameServer(asked -> List.of(asked.pointers(3, "a.test.", "not valid.", "b.test.")))) {
            assertThat(lookUp(server, "", "10.0.1.200"))
                    .isEqualTo(new Found<>(List.of("a.test", "b.test"), "", TimeUnit.SECONDS.toNanos(3)));
            assertThat(lookUp(server, "", "2001:db8::a1").values()).hasSize(2);
            assertThat(server.asked())
                    .containsExactly(
                            "200.1.0.10.in-addr.arpa.", "1.a." + "0.".repeat(22) + "8.b.d.0.1.0.0.2.ip6.arpa.");
        }
    }

    @Test
    void theHostsFileGivesEveryLineAndAliasAndComesFirstUnlessConfiguredOtherwise() throws IOException {
        try (FakeNameServer server = new FakeNameServer(asked -> List.of(asked.pointers(3, "a.test.")))) {
            assertThat(lookUp(server, "hosts: files dns", "10.0.0.1").values())
                    .containsExactly("n1", "n1.peers.test", "n1.test");
            assertThat(server.asked()).isEmpty();
            assertThat(lookUp(server, "hosts: dns files", "10.0.0.1").values()).containsExactly("a.test");
        }
    }

    @Test
    void anAddressWithoutNamesFailsInTheWordsOfGo() throws IOException {
        try (FakeNameServer server = new FakeNameServer(asked -> List.of(asked.refused(FakeNameServer.NO_SUCH_NAME)))) {
            assertThat(lookUp(server, "", "10.0.0.2").failure())
                    .isEqualTo("lookup 2.0.0.10.in-addr.arpa. on 127.0.0.1:"
                            + server.address().getPort() + ": no such host");
            assertThat(lookUp(server, "hosts: dns files", "10.0.0.11").values()).containsExactly("other");
        }
    }
}
