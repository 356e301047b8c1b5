package io.binnacle.prove.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The three files of one holder, as PEM, and what etcd makes of them.
 *
 * @param authorities the CA file
 * @param certificate the certificate file, leaf first
 */
record Specimen(String name, Verdict verdict, String authorities, String certificate, String key) {

    /** The roles in which a certificate is accepted. */
    enum Verdict {
        GOOD,
        CLIENT_ONLY,
        SERVER_ONLY,
        BAD,
        /** etcd refuses it for no reason of safety, and our releases have always accepted it. */
        GOOD_HERE;

        boolean asClient(boolean ours) {
            return this == GOOD || this == CLIENT_ONLY || (ours && this == GOOD_HERE);
        }

        boolean asServer(boolean ours) {
            return this == GOOD || this == SERVER_ONLY || (ours && this == GOOD_HERE);
        }
    }

    /** Writes {@code ca.crt}, {@code tls.crt} and {@code tls.key}, and returns the folder. */
    Path writeTo(Path folder) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("ca.crt"), authorities);
        Files.writeString(folder.resolve("tls.crt"), certificate);
        Files.writeString(folder.resolve("tls.key"), key);
        return folder;
    }
}
