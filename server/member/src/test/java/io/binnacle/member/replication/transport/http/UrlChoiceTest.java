package io.binnacle.member.replication.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpClient;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.ManualLoop;
import io.binnacle.rpc.Metadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which of a member's URLs is chosen. */
class UrlChoiceTest {

    @Test
    void urlsLeadToHostAndPort() {
        assertThat(UrlChoice.targetOf("http://127.0.0.1:2380")).isEqualTo(new HttpTarget(false, "127.0.0.1", 2380));
        assertThat(UrlChoice.targetOf("https://etcd_1.example:2380"))
                .isEqualTo(new HttpTarget(true, "etcd_1.example", 2380));
        assertThat(UrlChoice.targetOf("http://[::1]:2380")).isEqualTo(new HttpTarget(false, "::1", 2380));
        assertThat(UrlChoice.targetOf("https://a:")).isEqualTo(new HttpTarget(true, "a", 443));
        assertThat(UrlChoice.targetOf("http://u@a:1")).isEqualTo(new HttpTarget(false, "a", 1));
        assertThat(UrlChoice.targetOf("unix://localhost:20001")).isEqualTo(HttpTarget.ofFile(false, "localhost:20001"));
        assertThat(UrlChoice.targetOf("unixs:///run/etcd")).isEqualTo(HttpTarget.ofFile(true, "/run/etcd"));
        for (String other : List.of(
                "unix:", "ftp://a:1", "http://", "a:1", "http://a:b", "http://a:1/b", "http://:1", "unix:///a%00b")) {
            assertThat(UrlChoice.targetOf(other)).as(other).isNull();
        }
    }

    @Test
    void theNextUrlIsTakenWhenTheChosenOneFails() {
        UrlChoice urls = new UrlChoice(List.of("http://a:1", "ftp://x:1", "http://b:1"));
        HttpTarget first = urls.pick();
        urls.failed(new HttpTarget(false, "c", 1)); // a failure of another URL changes nothing
        assertThat(urls.pick()).isEqualTo(first);
        urls.failed(first);
        assertThat(urls.pick().host()).isEqualTo("b");
        urls.failed(urls.pick());
        assertThat(urls.pick()).isEqualTo(first);
        urls.replace(List.of("ftp://x:1"));
        assertThat(urls.pick().host()).endsWith(".invalid");
    }

    @Test
    void aMemberOfVeryManyUselessUrlsIsNotReached() {
        HttpClient nobody = (loop, target, method, path, headers, bodyBytes, connectNanos, receiver) -> {
            throw new AssertionError(target);
        };
        List<PeerAnswer> answers = new ArrayList<>();

        new PeerRequests(nobody, List.of(new ManualLoop()))
                .call(
                        Collections.nCopies(200_000, "http://:1"),
                        "GET",
                        "/",
                        Metadata.EMPTY,
                        Bytes.EMPTY,
                        1,
                        answers::add);

        assertThat(answers).containsExactly(new PeerAnswer.Failed("unsupported URL http://:1"));
    }
}
