package io.binnacle.cloud.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProxiesTest {
    @ParameterizedTest
    @CsvSource({
        "'', store.test, false",
        "*, store.test, true",
        "'a, STORE.test', store.test, true",
        ".test, store.test, true",
        "ore.test, store.test, false",
        "store.test:443, store.test, true",
        "store.test:80, store.test, false",
        "127.0.0.0/24, 127.0.0.255, true",
        "127.0.0.0/24, 127.0.1.0, false",
        "127.0.0.0/8, store.test, false",
        "::1, [::1], true"
    })
    void exceptionsMatchDomainsPortsAndNetworks(String exceptions, String host, boolean direct) throws IOException {
        var proxies = new Proxies(Map.of("HTTPS_PROXY", "user:p%40ss@proxy.test:3128", "no_proxy", exceptions));
        URI target = URI.create("https://" + host);
        assertThat(proxies.select(target).contains(Proxy.NO_PROXY)).isEqualTo(direct);
        assertThat(proxies.authorization(target).orElse("")).isEqualTo(direct ? "" : "Basic dXNlcjpwQHNz");
        assertThat(proxies.route(target)).doesNotContain("user");
    }
}
