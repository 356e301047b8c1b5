package io.binnacle.prove;

import io.binnacle.prove.process.ToolRun;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/**
 * The certificates in {@code /etc/kubernetes/pki/etcd} as kubeadm creates them: PKCS#1 RSA keys, and one CA for members
 * and clients. Generated with the JDK's keytool.
 *
 * @param directory kubeadm's certificate directory; the files are in its {@code etcd} subdirectory
 */
record KubeadmPki(Path directory) {
    private static final String PASSWORD = "changeit";
    /**
     * The length of the header before the PKCS#1 key in a 2,048-bit PKCS#8 key (RFC 5208): version, algorithm, and the
     * start of an octet string.
     */
    private static final int PKCS8_HEAD_BYTES = 26;

    static KubeadmPki make(Path directory, String node, String address) throws Exception {
        KubeadmPki pki = new KubeadmPki(directory);
        Files.createDirectories(directory.resolve("etcd"));
        pki.issue("ca", "etcd-ca", "-ext", "bc=ca:true");
        String names = "san=dns:" + node + ",dns:localhost,ip:" + address + ",ip:127.0.0.1,ip:::1";
        for (String side : List.of("server", "peer")) {
            pki.issue(side, node, "-signer", "ca", "-ext", names, "-ext", "eku=serverAuth,clientAuth");
        }
        pki.issue("healthcheck-client", "kube-etcd-healthcheck-client", "-signer", "ca", "-ext", "eku=clientAuth");
        return pki;
    }

    private void issue(String file, String name, String... more) throws Exception {
        Path store = directory.resolve("keys.p12");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                file,
                "-dname",
                "CN=" + name,
                "-keyalg",
                "RSA",
                "-keysize",
                "2048",
                "-validity",
                "2",
                "-keystore",
                store.toString(),
                "-storetype",
                "PKCS12",
                "-storepass",
                PASSWORD));
        command.addAll(List.of(more));
        ToolRun.of(command).output();
        KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
        byte[] key = keys.getKey(file, PASSWORD.toCharArray()).getEncoded();
        Files.writeString(
                certificate(file), pem("CERTIFICATE", keys.getCertificate(file).getEncoded()));
        Files.writeString(key(file), pem("RSA PRIVATE KEY", Arrays.copyOfRange(key, PKCS8_HEAD_BYTES, key.length)));
    }

    private static String pem(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    Path certificate(String file) {
        return directory.resolve("etcd/" + file + ".crt");
    }

    Path key(String file) {
        return directory.resolve("etcd/" + file + ".key");
    }
}
