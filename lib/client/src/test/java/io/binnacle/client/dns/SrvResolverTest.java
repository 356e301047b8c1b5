package io.binnacle.client.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.client.dns.FakeNameServer.Script;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lookups behave as in Go's resolver, and so do their most common errors. */
class SrvResolverTest {
    private static final List<String> KUBERNETES =
            List.of("ns.svc.cluster.local.", "svc.cluster.local.", "cluster.local.");
    private static final SrvRecord RECORD = new SrvRecord(0, 0, 2379, "m0.etcd.ns.svc.cluster.local.");
    private static final int SHORT_MILLIS = 200;
    private static final int LONG_MILLIS = 20_000;

    private static SrvResolver resolver(int dotsMin, int timeoutMillis, int attempts, List<InetSocketAddress> servers) {
        return new SrvResolver(
                new ResolverSettings(servers, KUBERNETES, dotsMin, timeoutMillis, attempts, false, false),
                new SplittableRandom(1));
    }

    private static SrvResolver asking(FakeNameServer server) {
        return resolver(5, LONG_MILLIS, 2, List.of(server.address()));
    }

    /** A script that has records for just one name. */
    private static Script knowing(String name, SrvRecord... records) {
        return asked -> List.of(
                asked.name().equals(name) ? asked.records(records) : asked.refused(FakeNameServer.NO_SUCH_NAME));
    }

    @Test
    void aNameWithFewDotsIsFirstLookedForInTheDomainsOfTheSearchList() throws Exception {
        try (FakeNameServer server = new FakeNameServer(knowing("_etcd-client._tcp.etcd.svc.cluster.local.", RECORD))) {
            assertThat(asking(server).lookUp("etcd-client", "etcd")).containsExactly(RECORD);
            assertThat(server.asked())
                    .containsExactly(
                            "_etcd-client._tcp.etcd.ns.svc.cluster.local.",
                            "_etcd-client._tcp.etcd.svc.cluster.local.");
        }
    }

    @Test
    void aNameWithManyDotsIsFirstLookedForAsItIs() throws Exception {
        try (FakeNameServer server =
                new FakeNameServer(knowing("_etcd-client._tcp.example.test.cluster.local.", RECORD))) {
            assertThat(resolver(3, LONG_MILLIS, 2, List.of(server.address())).lookUp("etcd-client", "example.test"))
                    .containsExactly(RECORD);
            assertThat(server.asked())
                    .startsWith(
                            "_etcd-client._tcp.example.test.", "_etcd-client._tcp.example.test.ns.svc.cluster.local.");
        }
    }

    @Test
    void aNameWithADotAtItsEndIsLookedForNowhereElse() throws Exception {
        try (FakeNameServer server = new FakeNameServer(knowing("none."))) {
            assertThatThrownBy(() -> asking(server).lookUp("etcd-client", "etcd."))
                    .isInstanceOf(LookupFailure.class)
                    .hasMessage("lookup _etcd-client._tcp.etcd. on 127.0.0.1:"
                            + server.address().getPort() + ": no such host");
            assertThat(server.asked()).containsExactly("_etcd-client._tcp.etcd.");
        }
    }

    @Test
    void whatNoNameCanBeIsAskedOfNobody() throws Exception {
        try (FakeNameServer server = new FakeNameServer(knowing("none."))) {
            for (String domain : List.of("bad name", "a..b", "-a", "a".repeat(64), "a.".repeat(130) + "a")) {
                assertThatThrownBy(() -> asking(server).lookUp("etcd-client", domain))
                        .as(domain)
                        .hasMessage("lookup _etcd-client._tcp." + domain + ": no such host");
            }
            assertThat(server.asked()).isEmpty();
        }
    }

    @Test
    void aServerThatFailsIsAskedAgainAndIsNotTakenForOneThatKnowsNoSuchName() throws Exception {
        try (FakeNameServer server = new FakeNameServer(asked -> List.of(asked.refused(FakeNameServer.FAILURE)))) {
            assertThatThrownBy(() -> asking(server).lookUp("etcd-client", "etcd."))
                    .hasMessage("lookup _etcd-client._tcp.etcd. on 127.0.0.1:"
                            + server.address().getPort() + ": server misbehaving");
            assertThat(server.asked()).hasSize(2);
        }
    }

    @Test
    void theNextServerIsAskedWhereOneIsSilentOrAnswersNonsense() throws Exception {
        try (FakeNameServer silent = new FakeNameServer(asked -> List.of());
                FakeNameServer mad = new FakeNameServer(asked -> {
                    byte[] whole = asked.records(RECORD);
                    return List.of(Arrays.copyOf(whole, whole.length - 3));
                });
                FakeNameServer good = new FakeNameServer(asked -> List.of(asked.records(RECORD)))) {
            SrvResolver resolver =
                    resolver(5, SHORT_MILLIS, 1, List.of(silent.address(), mad.address(), good.address()));
            assertThat(resolver.lookUp("etcd-client", "etcd.")).containsExactly(RECORD);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void serversTakeTurnsOnlyWithRotate(boolean rotate) throws Exception {
        try (FakeNameServer one = new FakeNameServer(asked -> List.of(asked.records(RECORD)));
                FakeNameServer two = new FakeNameServer(asked -> List.of(asked.records(RECORD)))) {
            var settings = new ResolverSettings(
                    List.of(one.address(), two.address()), List.of(), 1, LONG_MILLIS, 1, rotate, false);
            for (int lookup = 0; lookup < 4; lookup++)
                new SrvResolver(settings, new SplittableRandom(1)).lookUp("etcd-client", "etcd.");
            assertThat(one.asked()).hasSize(rotate ? 2 : 4);
            assertThat(two.asked()).hasSize(rotate ? 2 : 0);
        }
    }

    @Test
    void silenceHasAnEndAndIsNamed() throws Exception {
        try (FakeNameServer server = new FakeNameServer(asked -> List.of())) {
            assertThatThrownBy(() -> resolver(5, SHORT_MILLIS, 3, List.of(server.address()))
                            .lookUp("etcd-client", "etcd."))
                    .message()
                    .startsWith("lookup _etcd-client._tcp.etcd. on 127.0.0.1:")
                    .containsIgnoringCase("timed out");
            assertThat(server.asked()).hasSize(3);
        }
    }

    @Test
    void aPortWhereNobodyListensIsNamed() throws Exception {
        InetSocketAddress nobody;
        try (ServerSocket once = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            nobody = (InetSocketAddress) once.getLocalSocketAddress();
        }
        assertThatThrownBy(() -> resolver(5, LONG_MILLIS, 1, List.of(nobody)).lookUp("etcd-client", "etcd."))
                .message()
                .endsWith(" on 127.0.0.1:" + nobody.getPort() + ": connection refused");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 14})
    void anAnswerWithAnotherIdOrNameIsNotTaken(int changedByte) throws Exception {
        var first = new AtomicBoolean(true);
        try (FakeNameServer server = new FakeNameServer(asked -> {
            if (!first.getAndSet(false)) return List.of(asked.records(RECORD));
            byte[] forged = asked.records(new SrvRecord(0, 0, 1, "forged.test."));
            forged[changedByte]++;
            return List.of(forged);
        })) {
            assertThat(asking(server).lookUp("etcd-client", "etcd.")).containsExactly(RECORD);
        }
    }

    @Test
    void theQuestionMayComeBackInOtherLetters() throws Exception {
        try (FakeNameServer server = new FakeNameServer(asked -> {
            byte[] answer = asked.records(RECORD);
            byte[] name = FakeNameServer.wire(asked.name().toUpperCase(Locale.ROOT));
            System.arraycopy(name, 0, answer, 12, name.length);
            return List.of(answer);
        })) {
            assertThat(asking(server).lookUp("etcd-client", "etcd.")).containsExactly(RECORD);
        }
    }

    @Test
    void whatIsTooLongForADatagramComesByStream() throws Exception {
        SrvRecord[] many = new SrvRecord[500];
        for (int at = 0; at < many.length; at++) many[at] = new SrvRecord(at, 0, 2379, "m" + at + ".example.test.");
        try (FakeNameServer server =
                new FakeNameServer(asked -> List.of(asked.stream() ? asked.records(many) : asked.truncated()))) {
            assertThat(asking(server).lookUp("etcd-client", "etcd.")).containsExactly(many);
        }
    }

    @Test
    void recordsWithNamesThatNoHostHasAreRefused() throws Exception {
        try (FakeNameServer server =
                new FakeNameServer(asked -> List.of(asked.records(RECORD, new SrvRecord(1, 0, 1, "bad name.x."))))) {
            assertThatThrownBy(() -> asking(server).lookUp("etcd-client", "etcd."))
                    .hasMessage("lookup etcd.: DNS response contained records which contain invalid names");
        }
    }

    @Test
    void theLowestPriorityComesFirstAndWeightsAreSharesOfChance() throws Exception {
        SrvRecord last = new SrvRecord(7, 65_535, 1, "last.test.");
        SrvRecord heavy = new SrvRecord(2, 300, 1, "heavy.test.");
        SrvRecord light = new SrvRecord(2, 100, 1, "light.test.");
        SrvRecord none = new SrvRecord(2, 0, 1, "none.test.");
        try (FakeNameServer server = new FakeNameServer(asked -> List.of(asked.records(last, none, light, heavy)))) {
            SrvResolver resolver = asking(server);
            int heavyFirst = 0;
            for (int round = 0; round < 400; round++) {
                List<SrvRecord> found = resolver.lookUp("etcd-client", "etcd.");
                assertThat(found.subList(2, 4)).containsExactly(none, last);
                heavyFirst += found.getFirst().equals(heavy) ? 1 : 0;
            }
            assertThat(heavyFirst).isBetween(260, 340);
        }
    }
}
