package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.url.IpLiterals;
import io.binnacle.base.url.Lookups;
import io.binnacle.base.url.Lookups.Found;
import io.binnacle.rpc.TlsFixtures;
import io.binnacle.tls.CertificateMaker;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AddressCheckTest {

    private static final InetAddress PEER = IpLiterals.parse("10.0.0.1");

    private static Found<InetAddress> addresses(String name) {
        return switch (name) {
            case "here.test" -> Found.of(List.of(IpLiterals.parse("10.0.0.2"), PEER));
            case "elsewhere.test" -> Found.of(List.of(IpLiterals.parse("10.0.0.2")));
            default -> Found.none("lookup " + name + ": no such host");
        };
    }

    private static String flaw(Supplier<Found<String>> names, String... hosts) throws GeneralSecurityException {
        var subject = new CertificateMaker.Subject("", "peer", List.of(hosts), false, List.of());
        CertificateMaker.Made made = TlsFixtures.certificate(subject, "secp256r1", null);
        return new AddressCheck(new Lookups<>(AddressCheckTest::addresses), new Lookups<>(unused -> names.get()))
                .flaw(made.certificate(), PEER)
                .join();
    }

    @Test
    void anyNameOfTheAddressMayMatch() throws GeneralSecurityException {
        Supplier<Found<String>> names = () -> Found.of(List.of("n1", "n1.clients.test", "n1.peers.test"));
        assertThat(flaw(names, "*.peers.test")).isEmpty();
        assertThat(flaw(names, "n1.peers.test")).isEmpty();
        assertThat(flaw(names, "*.eers.test", "elsewhere.test"))
                .isEqualTo("tls: \"10.0.0.1\" does not match any of DNSNames [\"*.eers.test\" \"elsewhere.test\"]");
    }

    @Test
    void aNameThatResolvesToTheAddressDoesNotWaitForTheReverseLookup() throws GeneralSecurityException {
        CompletableFuture<Found<String>> late = new CompletableFuture<>();
        assertThat(flaw(late::join, "unknown.test", "here.test")).isEmpty();
        late.complete(Found.none("late"));
    }

    @Test
    void aRefusalNamesTheLastLookupThatFailed() throws GeneralSecurityException {
        Supplier<Found<String>> names = () -> Found.none("no names");
        assertThat(flaw(names, "*.peers.test")).endsWith("] (no names)");
        assertThat(flaw(names, "unknown.test", "elsewhere.test")).endsWith("] (lookup unknown.test: no such host)");
    }
}
