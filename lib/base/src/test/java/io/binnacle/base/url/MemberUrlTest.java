package io.binnacle.base.url;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Seed;
import io.binnacle.base.url.MemberUrl.Invalid;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which strings are valid member URLs. */
@Tag("slow")
final class MemberUrlTest {

    /**
     * Inputs and their results in etcd 3.7.3: {@code =} followed by the stored URL if it differs, or {@code !} followed
     * by the error.
     */
    private static final String ANSWERS = """
        http://a:1  =
        HTTP://a:1  = http://a:1
        hTTps://B:2  = https://B:2
        http://a:  =
        http://:1  =
        http://a  ! URL address does not have the form "host:port": …
        http:/a:1  ! URL address does not have the form "host:port": …
        a:1  ! URL scheme must be http, https, unix, or unixs: …
        127.0.0.1:1  ! parse: first path segment in URL cannot contain colon
        a+b://x:1  ! URL scheme must be http, https, unix, or unixs: …
        ://a:1  ! parse: missing protocol scheme
        http://:1/%zz  ! parse: invalid URL escape "%zz"
        http://a:1/  ! URL must not contain a path: …
        http://a:1/%zz  ! parse: invalid URL escape "%zz"
        http://a%41:1  ! parse: invalid URL escape "%41"
        http://a%zz:1  ! parse: invalid URL escape "%zz"
        http://%c3%a9:1  = http://%C3%A9:1
        http://é:1  = http://%C3%A9:1
        http://a b:1  ! parse: invalid character " " in host name
        http://a_b:1  =
        http://a:1?  =
        http://a:1?x=y  =
        http://a:1#  = http://a:1
        http://a:1#f g  = http://a:1#f%20g
        http://a:1#%zz  ! parse: invalid URL escape "%zz"
        http://u:p@a:1  =
        http://u@v@a:1  = http://u%40v@a:1
        http://u:p:q@a:1  = http://u:p%3Aq@a:1
        http://u%zz@a:1  ! parse: invalid URL escape "%zz"
        http://u%41@a:1  = http://uA@a:1
        http://u p@a:1  ! parse: net/url: invalid userinfo
        http://a:1@b:2  =
        http://a:99999999999999999999  =
        http://a:65536  =
        http://a:-1  ! parse: invalid port ":-1" after host
        http://a:1a  ! parse: invalid port ":1a" after host
        http://a:1:2  ! parse: invalid port ":1:2" after host
        http://::1:2380  ! parse: invalid port "::1:2380" after host
        http://fd00:20::2:2380  ! parse: invalid port ":20::2:2380" after host
        http://[::1]:1  =
        http://[::1]  ! URL address does not have the form "host:port": …
        http://[::1  ! parse: missing ']' in host
        http://::1]:1  ! parse: invalid port "::1]:1" after host
        http://[::1]]:1  ! parse: invalid host: ParseAddr("::1]"): unable to parse IP
        http://[[::1]]:1  ! parse: invalid IP-literal
        http://[::1]1  ! parse: invalid port "1" after host
        http://[1.2.3.4]:1  ! parse: invalid IP-literal
        http://[::ffff:1.2.3.4]:1  =
        http://[fe80::1%25eth0]:1  =
        http://[fe80::1%eth0]:1  ! parse: invalid URL escape "%et"
        http://[fe80::1%25]:1  ! parse: invalid host: ParseAddr("fe80::1%"): unable to parse IP
        http://x[::1]:1  ! parse: invalid IP-literal
        http://a]:1  ! URL address does not have the form "host:port": …
        http://a[:1  ! parse: invalid IP-literal
        unix  ! URL scheme must be http, https, unix, or unixs: …
        unix:  =
        unix:a  =
        unix:/a b  = unix:/a%20b
        unix:/a%zz  ! parse: invalid URL escape "%zz"
        unix:a%zz  =
        unix:///a  =
        unix:///%20  =
        unix://a:1/b  =
        unix://a:b/c  ! parse: invalid port ":b" after host
        unix://  = unix:
        unixs:///a  =
        UNIX:///a  = unix:///a
        ftp://a:1  ! URL scheme must be http, https, unix, or unixs: …
        http://a%25b:1  =
        http://a%2fb:1  ! parse: invalid URL escape "%2f"
        http://1:1@2:2@3:3  = http://1:1%402%3A2@3:3
        http://a:1;x  ! parse: invalid port ":1;x" after host
        """;

    @Test
    void urlsAreTakenChangedAndRefusedAsByEtcd() {
        for (String row : ANSWERS.lines().toList()) {
            String url = row.substring(0, row.indexOf("  "));
            String expected = row.substring(row.indexOf("  ") + 2)
                    .replace("parse: ", "parse \"" + url + "\": ")
                    .replace("…", url);
            assertThat(answer(url)).as(url).isEqualTo(expected);
        }
    }

    private static String answer(String url) {
        try {
            String text = MemberUrl.of(url).text();
            return text.equals(url) ? "=" : "= " + text;
        } catch (Invalid invalid) {
            return "! " + invalid.getMessage();
        }
    }

    @Test
    void anyTextIsReadOrRefused() {
        RandomGenerator random = Seed.random();
        List<String> bits = List.of(
                "http://",
                "https://",
                "unix:",
                "unix://",
                ":",
                "/",
                "@",
                "[",
                "]",
                "[::1]",
                "%",
                "%25",
                "%zz",
                "%c3%a9",
                "%20",
                "#",
                "?",
                "a",
                "1",
                "65536",
                ".",
                "é",
                "\u007f",
                "\u0000",
                " ",
                "\ud83d",
                "\udcff",
                "\uffff",
                "1.2.3.4",
                "\"",
                "\\");
        int taken = 0;
        for (int round = 0; round < 100_000; round++) {
            StringBuilder text = new StringBuilder(random.nextBoolean() ? "http://" : "");
            for (int left = random.nextInt(7); left > 0; left--) text.append(bits.get(random.nextInt(bits.size())));
            try {
                MemberUrl url = MemberUrl.of(text.toString());
                taken++;
                assertThat(url.portNumber()).isNotNegative();
                assertThat(url.socketFile() || url.port().chars().allMatch(c -> c >= '0' && c <= '9'))
                        .isTrue();
                assertThat(MemberUrl.again(url.text()).scheme()).isEqualTo(url.scheme());
            } catch (Invalid invalid) {
                assertThat(invalid.getMessage()).isNotEmpty();
            }
        }
        assertThat(taken).isGreaterThan(1_000);
    }

    @Test
    void hostPortAndFileAreThoseThatAreDialled() throws Invalid {
        assertThat(MemberUrl.of("http://[fe80::1%25eth0]:1"))
                .extracting(MemberUrl::host, MemberUrl::portNumber)
                .containsExactly("fe80::1%eth0", 1);
        assertThat(MemberUrl.of("https://u:p@a_b:"))
                .extracting(MemberUrl::host, MemberUrl::portNumber)
                .containsExactly("a_b", 443);
        assertThat(MemberUrl.of("http://a:0002380").portNumber()).isEqualTo(2380);
        assertThat(MemberUrl.of("http://a:65536").hasPossiblePort()).isFalse();
        assertThat(MemberUrl.of("http://a:99999999999999999999").hasPossiblePort())
                .isFalse();
        assertThat(MemberUrl.of("unix:///a%20b").file()).isEqualTo("/a b");
        assertThat(MemberUrl.of("unixs://localhost:1/b").file()).isEqualTo("localhost:1/b");
        assertThat(MemberUrl.of("unix:a").file()).isEqualTo("a");
    }

    @Test
    void addressesAreToldFromNames() {
        for (String host : List.of("1.2.3.4", "[::1]", "[::ffff:1.2.3.4]", "[1:2:3:4:5:6:7:8]")) {
            assertThat(MemberUrl.again("http://" + host + ":1").hasAddress())
                    .as(host)
                    .isTrue();
        }
        for (String host : List.of("1.2.3", "256.1.1.1", "01.2.3.4", "1.2.3.4.5", "[fe80::1%25lo]", "localhost", "")) {
            assertThat(MemberUrl.again("http://" + host + ":1").hasAddress())
                    .as(host)
                    .isFalse();
        }
    }

    @Test
    void aListIsSortedAndNamesWhatIsWrongInIt() throws Invalid {
        assertThat(MemberUrl.sorted(List.of(" http://b:1", "HTTP://a:1 "))).containsExactly("http://a:1", "http://b:1");
        assertThatThrownBy(() -> MemberUrl.sorted(List.of("http://a:1", "")))
                .hasMessage("URL scheme must be http, https, unix, or unixs: ");
    }
}
