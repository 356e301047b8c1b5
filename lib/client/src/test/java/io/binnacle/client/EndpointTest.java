package io.binnacle.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Endpoints are parsed as in etcdctl 3.7.3, with the same targets and the same errors. */
class EndpointTest {

    private static String read(String text) {
        Endpoint endpoint = Endpoint.of(text);
        return endpoint.flaw().isEmpty() ? endpoint.scheme() + " " + endpoint.target() : endpoint.flaw();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        http://h:1/               | http h:1
        http://h:1/v3             | http h:1
        http://h:1//              | http h:1
        https://h:1?a=b           | https h:1
        http://h:1#x              | http h:1
        http://user:pw@h:1        | http h:1
        HTTP://h:1                | http h:1
        Https://[::1]:1/          | https [::1]:1
        ' h:1 '                   | ' h:1'
        http://[fe80::1%25eth0]:1 | http [fe80::1%eth0]:1
        unix:///a/b               | unix /a/b
        unix:/a/b                 | unix /a/b
        unix://h:1                | unix h:1
        UNIXS://a/b?x=1           | unixs a/b
        """)
    void ofAUrlOnlySchemeAndHostCount(String text, String expected) {
        assertThat(read(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        127.0.0.1         | address 127.0.0.1: missing port in address
        http://127.0.0.1/ | address 127.0.0.1: missing port in address
        http://[::1]      | address [::1]: missing port in address
        ::1               | address ::1: too many colons in address
        http:h:1          | address http:h:1: too many colons in address
        ftp://h:1         | address ftp://h:1: too many colons in address
        http://h:port     | address http://h:port: too many colons in address
        http://h:1:2      | address http://h:1:2: too many colons in address
        h:1/v3            | lookup tcp/1/v3: unknown port
        http://h:99999    | address 99999: invalid port
        http:///h:1       | missing address
        http://           | missing address
        unix:             | missing address
        """)
    void whatIsNoAddressIsNamedInGosWords(String text, String expected) {
        assertThat(read(text)).isEqualTo(expected);
    }
}
