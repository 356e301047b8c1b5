package io.binnacle.bench.process;

import io.binnacle.prove.process.CertificateFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;

/** The certificates of a cluster that has TLS as kubeadm sets it up. */
public final class Certificates {

    private Certificates() {}

    /** Makes {@code ca}, {@code member} and {@code client} in the directory, and returns a member's flags. */
    public static List<String> flags(Path directory) throws IOException {
        CertificateFolder folder = new CertificateFolder(directory);
        try {
            folder.addAuthority("ca", "etcd-ca");
            folder.add("member", "member", List.of("127.0.0.1"), CertificateFolder.BOTH, "ca");
            folder.add("client", "kube-apiserver-etcd-client", List.of(), CertificateFolder.CLIENT, "ca");
        } catch (GeneralSecurityException failed) {
            throw new IOException("cannot make the certificates", failed);
        }
        List<String> flags = new ArrayList<>();
        for (String prefix : List.of("", "peer-")) {
            flags.addAll(folder.flags(prefix, "member"));
            flags.add("--" + prefix + "trusted-ca-file=" + folder.file("ca.crt"));
            flags.add("--" + prefix + "client-cert-auth");
        }
        return flags;
    }
}
