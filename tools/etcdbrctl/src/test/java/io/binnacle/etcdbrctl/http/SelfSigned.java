package io.binnacle.etcdbrctl.http;

import io.binnacle.rpc.TlsFixtures;
import io.binnacle.tls.RotatingKey;
import io.binnacle.toolkit.web.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

/** A certificate for 127.0.0.1 that is its own authority, and its key. */
public record SelfSigned(Path certificate, Path key) {
    /** Writes {@code NAME.crt} and {@code NAME.key}. */
    public static SelfSigned in(Path folder, String name) throws IOException, GeneralSecurityException {
        TlsFixtures.write(TlsFixtures.selfSigned(name, "127.0.0.1"), folder, name);
        return new SelfSigned(folder.resolve(name + ".crt"), folder.resolve(name + ".key"));
    }

    /** Presents this certificate and trusts the other. */
    public Tls trusting(SelfSigned other) throws IOException, GeneralSecurityException {
        return new Tls(new RotatingKey(certificate, key, _ -> {}, _ -> {}), Tls.authorities(other.certificate));
    }
}
