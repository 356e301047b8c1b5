package io.binnacle.base.url;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.url.ProxyRules.Forwarder;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ProxyRulesTest {
    @ParameterizedTest
    @CsvSource({
        "'', etcd.test, false",
        "'', localhost, true",
        "'', 127.0.0.2, true",
        "'', ::1, true",
        "*, etcd.test, true",
        "'a, ETCD.test', etcd.test, true",
        "test, etcd.test, true",
        ".test, etcd.test, true",
        "*.test, etcd.test, true",
        "cd.test, etcd.test, false",
        "etcd.test:2379, etcd.test, true",
        "etcd.test:379, etcd.test, false",
        "192.0.2.1, 192.0.2.1, true",
        "192.0.2.1:2379, 192.0.2.1, true",
        "2.1, 192.0.2.1, false",
        "192.0.2.0/25, 192.0.2.127, true",
        "192.0.2.0/25, 192.0.2.128, false",
        "192.0.2.0/x, 192.0.2.1, false",
        "0.0.0.0/0, etcd.test, false",
        "2001:db8:0::1, 2001:db8::1, true",
        "[2001:db8::1]:2379, 2001:db8::1, true",
        "2001:db8::1:2379, 2001:db8::1, false",
        "2001:db8::/32, 2001:db8::1, true"
    })
    void thisMachineAndTheExceptionsAreReachedDirectly(String exceptions, String host, boolean direct)
            throws IOException {
        ProxyRules rules = new ProxyRules(Map.of("HTTPS_PROXY", "proxy.test:3128", "no_proxy", exceptions));

        assertThat(rules.forMember(true, host, 2379))
                .isEqualTo(direct ? null : new Forwarder("proxy.test", 3128, null));
        assertThat(rules.forMember(false, host, 2379)).isNull();
    }

    @Test
    void aLoginIsDecodedAndNeverShown() throws IOException {
        ProxyRules rules = new ProxyRules(
                Map.of("https_proxy", "http://user:p%40ss@proxy.test/", "HTTP_PROXY", "user@[::1]:3128"));

        assertThat(rules.named(true))
                .isEqualTo(new Forwarder("proxy.test", 80, "Basic dXNlcjpwQHNz"))
                .hasToString("proxy.test:80");
        assertThat(rules.named(false)).isEqualTo(new Forwarder("[::1]", 3128, "Basic dXNlcjo="));
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://u:secret@p:1080", "https://u:secret@p", "u:secret@p:65536", "u:secret %@p"})
    void anUnusableProxyFailsOnlyWhereItIsNeeded(String proxy) throws IOException {
        ProxyRules rules = new ProxyRules(Map.of("HTTPS_PROXY", proxy));

        assertThat(rules.forMember(true, "localhost", 2379)).isNull();
        assertThatThrownBy(() -> rules.forMember(true, "etcd.test", 2379))
                .hasMessageStartingWith("HTTPS_PROXY must name an http:// proxy")
                .hasMessageNotContaining("secret");
    }
}
