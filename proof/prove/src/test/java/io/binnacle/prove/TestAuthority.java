package io.binnacle.prove;

import io.binnacle.prove.process.ToolRun;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A CA with certificates for a server and several clients, as PEM files generated with the JDK's keytool. Each
 * certificate's common name is its name. The one for {@code stranger} is signed by a different CA.
 *
 * @param directory the directory that holds the files
 */
record TestAuthority(Path directory) {
    private static final String PASSWORD = "changeit";

    static TestAuthority in(Path temp) throws Exception {
        TestAuthority authority = new TestAuthority(Files.createDirectory(temp.resolve("pki")));
        authority.make("ca", "-ext", "bc=ca:true");
        authority.make("other-ca", "-ext", "bc=ca:true");
        authority.make(
                "server",
                "-signer",
                "ca",
                "-ext",
                "san=ip:127.0.0.1,dns:localhost",
                "-ext",
                "eku=serverAuth,clientAuth");
        for (String client : List.of("root", "alice", "nobody")) {
            authority.make(client, "-signer", "ca", "-ext", "eku=clientAuth");
        }
        authority.make("stranger", "-signer", "other-ca", "-ext", "eku=clientAuth");
        return authority;
    }

    private void make(String name, String... more) throws Exception {
        Path store = directory.resolve("keys.p12");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                name,
                "-dname",
                "CN=" + name,
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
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
        Files.writeString(
                directory.resolve(name + ".crt"),
                pem("CERTIFICATE", keys.getCertificate(name).getEncoded()));
        Files.writeString(
                directory.resolve(name + ".key"),
                pem("PRIVATE KEY", keys.getKey(name, PASSWORD.toCharArray()).getEncoded()));
    }

    private static String pem(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    /** The certificate file of the CA that the server trusts. */
    Path authority() {
        return certificate("ca");
    }

    Path certificate(String name) {
        return directory.resolve(name + ".crt");
    }

    Path key(String name) {
        return directory.resolve(name + ".key");
    }
}
