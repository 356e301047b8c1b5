package io.binnacle.client.status;

import io.binnacle.api.status.Certificate;
import io.binnacle.client.etcd.TlsSettings;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.tls.Authorities;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.PemFile;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.x500.X500Principal;

/** Collects the certificates of a survey, each once, with all its holders. Not thread-safe. */
final class Certificates {
    /** The holders of each certificate. The map's keys list none, so that equal certificates share an entry. */
    private final Map<Certificate, Set<String>> holders = new LinkedHashMap<>();

    private final Set<X500Principal> issuers = new HashSet<>();

    /** Adds those in a member's files and, unless they are among them, those of its handshake. */
    void addMember(String name, Probe probe) {
        Set<Certificate> filed = new HashSet<>();
        for (Certificate each : probe.certificateFiles()) {
            Certificate bare = each.heldBy(List.of());
            filed.add(bare);
            add(bare, name + " " + each.holders().getFirst());
        }
        for (X509Certificate each : probe.chain()) {
            issuers.add(each.getIssuerX500Principal());
            if (!filed.contains(Certificate.of(each))) add(Certificate.of(each), name + " client port");
        }
    }

    /** Adds this program's own. A CA file may hold hundreds, so only the issuers of the others are taken from it. */
    void addOwn(TlsSettings tls, Console console) throws CommandFailure {
        try {
            if (!tls.certificate().isEmpty()) {
                for (X509Certificate each : PemFile.certificates(CertifiedKey.read(console.file(tls.certificate())))) {
                    issuers.add(each.getIssuerX500Principal());
                    add(Certificate.of(each), "--cert");
                }
            }
            if (tls.authority().isEmpty() || tls.unchecked()) return;
            for (X509Certificate each :
                    Authorities.in(console.file(tls.authority()), warning -> {}).current()) {
                if (issuers.contains(each.getSubjectX500Principal())) add(Certificate.of(each), "--cacert");
            }
        } catch (IOException | CertificateException unusable) {
            throw CommandFailure.of(1, "tls: " + unusable.getMessage());
        }
    }

    private void add(Certificate certificate, String holder) {
        holders.computeIfAbsent(certificate, key -> new LinkedHashSet<>()).add(holder);
    }

    /** The first to expire comes first. */
    List<Certificate> all() {
        return holders.entrySet().stream()
                .map(each -> each.getKey().heldBy(List.copyOf(each.getValue())))
                .sorted(Comparator.comparing(Certificate::notAfter))
                .toList();
    }
}
