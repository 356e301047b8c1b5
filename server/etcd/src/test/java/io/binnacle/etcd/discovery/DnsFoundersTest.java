package io.binnacle.etcd.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.client.dns.LookupFailure;
import io.binnacle.client.dns.SrvRecord;
import io.binnacle.member.replication.startup.StartError;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Founding members from SRV records are named and validated as in etcd. */
class DnsFoundersTest {

    private static final String PLAIN = "etcd-server";
    private static final String ENCRYPTED = "etcd-server-ssl";

    private static List<String> find(Map<String, List<SrvRecord>> records, String advertised, String suffix)
            throws Exception {
        return new DnsFounders("m1", "example.test", List.of(advertised), (service, domain) -> {
                    List<SrvRecord> found = records.get(service);
                    if (found == null) {
                        throw new LookupFailure("lookup _" + service + "._tcp." + domain + ": no such host");
                    }
                    return found;
                })
                .find(suffix);
    }

    @Test
    void theOwnRecordGetsTheMembersNameAndOthersNumbers() throws Exception {
        List<SrvRecord> three = List.of(
                new SrvRecord(0, 0, 2380, "localhost."),
                new SrvRecord(1, 0, 22380, "localhost."),
                new SrvRecord(2, 0, 32380, "localhost."));

        assertThat(find(Map.of(PLAIN, three), "http://127.0.0.1:22380", ""))
                .containsExactly("0=http://localhost:2380", "m1=http://localhost:22380", "1=http://localhost:32380");
    }

    @Test
    void bothServicesAreJoined() throws Exception {
        assertThat(find(Map.of(PLAIN, at(2), ENCRYPTED, at(1)), "https://127.0.0.1:1", ""))
                .containsExactly("m1=https://localhost:1", "0=http://localhost:2");
    }

    @Test
    void theSuffixIsPartOfTheServicesName() throws Exception {
        assertThat(find(Map.of("etcd-server-x", at(1)), "http://127.0.0.1:1", "x"))
                .containsExactly("m1=http://localhost:1");
    }

    @Test
    void noRecordsAtAllIsTheErrorOfBothServices() {
        assertThatThrownBy(() -> find(Map.of(), "http://127.0.0.1:1", ""))
                .isInstanceOf(StartError.class)
                .hasMessage(
                        "error setting up initial cluster: error querying DNS SRV records for _etcd-server-ssl lookup"
                            + " _etcd-server-ssl._tcp.example.test: no such host\n"
                            + "error querying DNS SRV records for _etcd-server lookup _etcd-server._tcp.example.test:"
                            + " no such host");
    }

    @Test
    void aMemberThatIsNotAmongThemIsRefused() {
        assertThatThrownBy(() -> find(Map.of(PLAIN, at(1)), "http://127.0.0.1:9", ""))
                .hasMessage("error setting up initial cluster: cannot find local etcd member \"m1\" in SRV records");
    }

    @Test
    void anOwnRecordOfAnotherSchemeIsNoFounder() {
        assertThatThrownBy(() -> find(Map.of(PLAIN, at(1)), "https://127.0.0.1:1", ""))
                .hasMessageContaining(
                        "bootstrap at http://localhost:1 from DNS for etcd-server has scheme mismatch with expected"
                                + " peer https://127.0.0.1:1");
    }

    private static List<SrvRecord> at(int port) {
        return List.of(new SrvRecord(0, 0, port, "localhost."));
    }
}
