package io.binnacle.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import io.binnacle.tls.CertificateMaker;
import io.binnacle.tls.CertificateMaker.Made;
import io.binnacle.tls.CertificateMaker.Subject;
import io.binnacle.tls.Der;
import io.binnacle.tls.HostNames;
import io.binnacle.tls.PemFile;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys and certificates can be read in every format that other programs write. The keys here are for testing only. */
class PemFileTest {

    private static final String RSA = """
        -----BEGIN RSA PRIVATE KEY-----
        MIICXAIBAAKBgQDkMc1QIG7ArKK64etwALZpw+n3mrvS9fhc9JdjZB8Bjx+djlEU
        Jq2E2hAuj2Bd19ZieqwTqt0vpHHug+KmnZ7Io5qd/CZhEo5Q2e21D0EHVeogAMH4
        yysi9fVaPCUKzFGbyg42BJFp/6w45e6g5rXgLSQMc22FQNmR02C4WUUhXQIDAQAB
        AoGAPze81XHmvOIWwwdLnl/UKUDpVHs9hZg3EimAtzxJirkH3TJMK/T7JU70JLH7
        1IOzFN0/RsOTO1unZJiM9fO8xPrsP1epenR6rvOSPshwQgVvB9zbjndYSeqPh/9o
        dPY7WDOyIPLZ32gNmEQYojM+JZhc7e71D5YWZEz7LFW9aNECQQD6oEh6+M+QHOll
        KNccNPvSnXsj4yRN9/1i1Ix/lmOs8WOo0TO9Nbzoy0kZupEsOlqclzlLcrCXIO4K
        P+UKaHTnAkEA6RZjqYyEK+jBNpln3b3IiskoOFwMOlOr/grT9JzN1N31Bvq6zlcT
        baoOD4hKcVOik0cx2oAReWo1wgd7tLIrGwJBAIS/y0Rfb8mclr8/P5kwM0Zepa/f
        iwZFWZA0luqppMgg37G2hZot0Y7YxjJ7kJOFoSMaMn3VFNYn2g3RxCacJ3cCQAXm
        fjFdkD74TmPOcFWppzj0LKN4mQqk8ZaluYXYrlE0KS67DB2LEL/W7TIxdgj2YAgw
        Zi+szERxjtjRja0eUX8CQA3uLVxcD1Cuc1JyVZQio8Cih+AU4ylbX4YQapFGqqxq
        w8/pRh44rHIbiPhdpoVpubI22bmET2nn9t63cmcXyZ0=
        -----END RSA PRIVATE KEY-----
        """;
    private static final String RSA_PUBLIC = """
        -----BEGIN RSA PUBLIC KEY-----
        MIGJAoGBAOQxzVAgbsCsorrh63AAtmnD6feau9L1+Fz0l2NkHwGPH52OURQmrYTa
        EC6PYF3X1mJ6rBOq3S+kce6D4qadnsijmp38JmESjlDZ7bUPQQdV6iAAwfjLKyL1
        9Vo8JQrMUZvKDjYEkWn/rDjl7qDmteAtJAxzbYVA2ZHTYLhZRSFdAgMBAAE=
        -----END RSA PUBLIC KEY-----
        """;
    private static final String EC = """
        -----BEGIN EC PARAMETERS-----
        BggqhkjOPQMBBw==
        -----END EC PARAMETERS-----
        -----BEGIN EC PRIVATE KEY-----
        MHcCAQEEIOiGZMtPaKcvmK0pREcMkTJlUcPLmRdQM13Pyd7Re2IUoAoGCCqGSM49
        AwEHoUQDQgAEFN34VU1Vrl9063IJcbe7dvb6ScZY17tl72k2wciLCc9qLyjj0UvO
        j8Vioj1FmniCW3OHqArq8b0SokRPj+8Obw==
        -----END EC PRIVATE KEY-----
        """;

    @Test
    void theOlderFormsOfPrivateKeysAreRead() throws Exception {
        RSAPrivateCrtKey rsa = (RSAPrivateCrtKey) PemFile.privateKey(Bytes.utf8(RSA));
        RSAPublicKey published = (RSAPublicKey) PemFile.publicKey(Bytes.utf8(RSA_PUBLIC));
        PrivateKey ec = PemFile.privateKey(Bytes.utf8("some remark\n" + EC));

        assertThat(rsa.getModulus()).isEqualTo(published.getModulus());
        assertThat(ec).isInstanceOf(ECPrivateKey.class);
        assertThat(((ECPrivateKey) ec).getParams().getOrder().bitLength()).isEqualTo(256);
    }

    @Test
    void linesMayEndAsOnOtherSystems() throws Exception {
        assertThat(PemFile.privateKey(Bytes.utf8(RSA.replace("\n", "\r\n")))).isInstanceOf(RSAPrivateCrtKey.class);
    }

    @Test
    void whatHoldsNoKeyIsRefused() {
        for (String text :
                new String[] {"", "junk", RSA_PUBLIC, "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n"
                }) {
            assertThatThrownBy(() -> PemFile.privateKey(Bytes.utf8(text))).isInstanceOf(InvalidKeyException.class);
        }
        assertThatThrownBy(() -> PemFile.publicKey(Bytes.utf8(RSA))).isInstanceOf(InvalidKeyException.class);
    }

    @Test
    void aMadeCertificateSaysWhatItWasMadeFor() throws Exception {
        Instant now = Instant.now();
        Subject subject = new Subject(
                "etcd",
                "me",
                List.of("localhost", "*.example.com", "127.0.0.1", "::1"),
                false,
                List.of(Subject.SERVER));
        Made authority = CertificateMaker.make(
                new Subject("", "ca", List.of(), true, List.of()),
                "secp256r1",
                now,
                now.plus(Duration.ofDays(40_000)),
                null,
                new SecureRandom());

        Made made = CertificateMaker.make(
                subject, "secp521r1", now, now.plus(Duration.ofDays(365)), authority, new SecureRandom());

        made.certificate().verify(authority.certificate().getPublicKey());
        authority.certificate().verify(authority.certificate().getPublicKey());
        assertThat(authority.certificate().getBasicConstraints()).isNotNegative();
        assertThat(made.certificate().getBasicConstraints()).isEqualTo(-1);
        assertThat(made.certificate().getExtendedKeyUsage()).containsExactly(Subject.SERVER);
        assertThat(HostNames.commonName(made.certificate())).isEqualTo("me");
        assertThat(HostNames.dnsNames(made.certificate())).containsExactly("localhost", "*.example.com");
        assertThat(HostNames.covers(made.certificate(), "127.0.0.1")).isTrue();
        assertThat(HostNames.covers(made.certificate(), "a.example.com")).isTrue();
        assertThat(HostNames.covers(made.certificate(), "a.b.example.com")).isFalse();
        assertThat(HostNames.covers(made.certificate(), "example.com")).isFalse();
        assertThat(HostNames.covers(made.certificate(), "me"))
                .as("the common name is no host")
                .isFalse();
        Bytes text = Bytes.utf8(made.certificatePem() + made.keyPem());
        assertThat(PemFile.certificates(text)).containsExactly(made.certificate());
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(PemFile.privateKey(text));
        byte[] by = signature.sign();
        signature.initVerify(PemFile.publicKey(text));
        assertThat(signature.verify(by)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"127, 2", "128, 3", "255, 3", "256, 4", "65535, 4", "65536, 5"})
    void aDerElementOfAnyLengthIsReadBack(int contentBytes, int headBytes) throws Exception {
        byte[] der = Der.of(Der.OCTETS, new byte[contentBytes]);

        assertThat(Der.read(Bytes.of(der)).content().length()).isEqualTo(contentBytes);
        assertThat(der.length).isEqualTo(headBytes + contentBytes);
    }
}
