package io.binnacle.prove.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Check;
import io.binnacle.etcd.net.ClientFiles;
import io.binnacle.prove.process.CertificateFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;

/** Certificates for clients and peers, each from a CA of their own, and a password. */
final class TlsScenario {
    private final Release release;
    private final Namespace namespace;
    private final CertificateFolder folder;

    TlsScenario(Release release) throws IOException {
        this.release = release;
        namespace = release.namespace();
        folder = new CertificateFolder(namespace.folder());
    }

    /** Makes the Secrets "client" and "peer". */
    void addSecrets() throws IOException, GeneralSecurityException {
        for (String authority : List.of("clientold", "clientnew", "peerold", "peernew")) {
            folder.addAuthority(authority, authority);
        }
        issue("old", "old");
    }

    void run() throws IOException, GeneralSecurityException {
        for (String side : List.of("client", "peer")) {
            release.set("auth.%s.secureTransport=true,auth.%1$s.existingSecret=%1$s".formatted(side));
        }
        release.set("auth.client.enableAuthentication=true,auth.rbac.create=true,auth.rbac.rootPassword="
                + JsonClient.PASSWORD);
        addSecrets();
        DataScenarios data = new DataScenarios(release);
        data.enableBackups();
        release.start(3);
        List<Pod> pods = release.pods();
        JsonNode anonymous = release.client().send(pods.getFirst().address(), "kv/range", "{'key': 'AA=='}", "");
        Check.that(anonymous.toString().contains("user name is empty"), "a read without a login got " + anonymous);
        release.checkStatus(true);

        issue("old", "old");
        release.check("certificates renewed");
        issue("old", "{old,new}");
        issue("new", "{old,new}");
        issue("new", "new");
        release.check("both CAs replaced");
        for (Pod pod : pods) {
            Check.that(namespace.pod(pod.name()).container().equals(pod.container()), pod.name() + " was replaced");
        }
        new MemberScenarios(release).scaleBy("Helm", release::helm, 5, 3, 1, 3);
        data.loseVolumes();
        data.backUp("last");
    }

    /** Puts new certificates into both Secrets, and waits until all members present them. */
    private void issue(String issuer, String trusted) throws IOException, GeneralSecurityException {
        List<String> names = List.of("*.etcd-headless." + namespace.name() + ".svc.cluster.local");
        for (String side : List.of("client", "peer")) {
            folder.add(side, "", names, CertificateFolder.BOTH, side + issuer);
            Shell.run("""
                cd %s
                cat %s%s.crt >trusted; mv trusted %2$s.ca
                kubectl create secret generic %2$s --from-file=cert.pem=%2$s.crt,key.pem=%2$s.key,ca.crt=%2$s.ca \
                  --dry-run=client -o yaml | %s
                """.formatted(namespace.folder(), side, trusted, namespace.command("apply -f -")));
        }
        Path client = folder.file("client");
        release.client().secure(new ClientFiles(client + ".crt", client + ".key", client + ".ca", false).context());
        for (Pod pod : release.pods()) {
            awaitCertificate(pod.address() + ":2379", client);
            awaitCertificate(pod.address() + ":2380", folder.file("peer"));
        }
    }

    private static void awaitCertificate(String address, Path files) {
        Shell.untilSuccess("openssl s_client -connect %s -cert %s.crt -key %2$s.key | openssl x509 | cmp - %2$s.crt"
                .formatted(address, files));
    }
}
