package io.binnacle.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Endpoints are parsed as in etcdctl 3.7.3, with the same targets and the same errors. */
class EndpointTest {

    private static String read(String text) {
        Endpoint endpoint = Endpoint.of(text);
        return endpoint.flaw().isEmpty() ? endpoint.scheme() + " " + endpoint.target() : endpoint.flaw();
    }

    @Test
    void ofAUrlOnlySchemeAndHostCount() {
        Map<String, String> expected = new TreeMap<>(Map.of(
                "http://h:1/", "http h:1",
                "http://h:1/v3", "http h:1",
                "http://h:1//", "http h:1",
                "https://h:1?a=b", "https h:1",
                "http://h:1#x", "http h:1",
                "http://user:pw@h:1", "http h:1",
                "HTTP://h:1", "http h:1",
                "Https://[::1]:1/", "https [::1]:1",
                " h:1 ", " h:1",
                "http://[fe80::1%25eth0]:1", "http [fe80::1%eth0]:1"));
        expected.putAll(Map.of(
                "unix:///a/b", "unix /a/b",
                "unix:/a/b", "unix /a/b",
                "unix://h:1", "unix h:1",
                "UNIXS://a/b?x=1", "unixs a/b"));

        expected.forEach((text, endpoint) -> assertThat(read(text)).as(text).isEqualTo(endpoint));
    }

    @Test
    void whatIsNoAddressIsNamedInGosWords() {
        Map<String, String> expected = new TreeMap<>(Map.of(
                "127.0.0.1", "address 127.0.0.1: missing port in address",
                "http://127.0.0.1/", "address 127.0.0.1: missing port in address",
                "http://[::1]", "address [::1]: missing port in address",
                "::1", "address ::1: too many colons in address",
                "http:h:1", "address http:h:1: too many colons in address",
                "ftp://h:1", "address ftp://h:1: too many colons in address",
                "http://h:port", "address http://h:port: too many colons in address",
                "http://h:1:2", "address http://h:1:2: too many colons in address",
                "h:1/v3", "lookup tcp/1/v3: unknown port",
                "http://h:99999", "address 99999: invalid port"));
        expected.putAll(
                Map.of("http:///h:1", "missing address", "http://", "missing address", "unix:", "missing address"));

        expected.forEach((text, flaw) -> assertThat(read(text)).as(text).isEqualTo(flaw));
    }
}
