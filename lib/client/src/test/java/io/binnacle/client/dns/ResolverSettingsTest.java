package io.binnacle.client.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.url.IpLiterals;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The resolv.conf file is interpreted as Go's resolver interprets it. */
class ResolverSettingsTest {

    private static InetSocketAddress server(String address) {
        return new InetSocketAddress(IpLiterals.parse(address), 53);
    }

    private static ResolverSettings of(String... lines) {
        return ResolverSettings.of(List.of(lines), "host");
    }

    @Test
    void theFileOfAKubernetesPodIsRead() {
        assertThat(of(
                        "search ns.svc.cluster.local svc.cluster.local cluster.local",
                        "nameserver 10.96.0.10",
                        "options ndots:5"))
                .isEqualTo(new ResolverSettings(
                        List.of(server("10.96.0.10")),
                        List.of("ns.svc.cluster.local.", "svc.cluster.local.", "cluster.local."),
                        5,
                        5_000,
                        2,
                        false,
                        false));
    }

    @Test
    void withoutTheFileThisMachineIsAskedAndTheHostsOwnDomainSearched() {
        assertThat(ResolverSettings.of(List.of(), "host.example.test"))
                .isEqualTo(new ResolverSettings(
                        List.of(server("127.0.0.1"), server("::1")),
                        List.of("example.test."),
                        1,
                        5_000,
                        2,
                        false,
                        false));
    }

    @Test
    void theLastWordOnTheSearchListCountsAndCommentsDoNot() {
        assertThat(of("domain a.test b.test", "#search c.test", ";search c.test")
                        .search())
                .containsExactly("a.test.");
        assertThat(of("search a.test", "domain d.test").search()).containsExactly("d.test.");
        assertThat(of("domain d.test", "search a.test .\tb.test.").search()).containsExactly("a.test.", "b.test.");
    }

    @Test
    void threeServersAreTaken() {
        assertThat(of("nameserver 1.1.1.1", "nameserver fe80::1", "nameserver 3.3.3.3", "nameserver 4.4.4.4")
                        .servers())
                .containsExactly(server("1.1.1.1"), server("fe80::1"), server("3.3.3.3"));
    }

    @Test
    void aServerWithoutAnAddressIsSkipped() {
        assertThat(of("nameserver", "nameserver ", "nameserver localhost", "nameserver fe80::1%1", "nameserver 1.1.1.1")
                        .servers())
                .containsExactly(server("fe80::1%1"), server("1.1.1.1"));
    }

    @Test
    void optionsHaveBounds() {
        assertThat(of("options ndots:99 timeout:0 attempts:1 rotate use-vc edns0 strange"))
                .isEqualTo(new ResolverSettings(of().servers(), List.of(), 15, 1_000, 1, true, true));
        assertThat(of("options timeout:9999 attempts:9999 ndots:0"))
                .isEqualTo(new ResolverSettings(of().servers(), List.of(), 0, 30_000, 5, false, false));
    }

    @Test
    void noNameLongerThanOneCanBeAndNoHiddenServiceIsAskedFor() {
        ResolverSettings settings = of("search " + "a.".repeat(120) + "test b.test");
        assertThat(settings.candidates("_x._tcp.etcd")).containsExactly("_x._tcp.etcd.", "_x._tcp.etcd.b.test.");
        assertThat(settings.candidates("_x._tcp.etcd.Onion")).containsExactly("_x._tcp.etcd.Onion.b.test.");
    }
}
