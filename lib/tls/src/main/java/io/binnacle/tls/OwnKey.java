package io.binnacle.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * Presents a certificate to every server that requests one, regardless of the CAs the server lists, as in etcd. The
 * JDK's key managers use a keystore, which encrypts and then decrypts the key, taking a third of a second in a cold
 * JVM.
 *
 * <p>A handshake fetches the chain and the key in separate calls. Each pair therefore has its own alias, and the
 * previous pair stays available to handshakes that overlap a rotation. Thread-safe.
 */
public final class OwnKey extends X509ExtendedKeyManager {
    private final Supplier<CertifiedKey> source;

    // Guarded by this.
    private CertifiedKey current;
    private CertifiedKey previous;
    private long generation;

    /** Creates a key manager that asks the source for a certificate at each handshake. */
    public OwnKey(Supplier<CertifiedKey> source) {
        this.source = source;
        this.current = source.get();
        this.previous = current;
    }

    private synchronized String alias() {
        CertifiedKey latest = source.get();
        if (!latest.chain().equals(current.chain())) {
            previous = current;
            current = latest;
            generation++;
        }
        return Long.toString(generation);
    }

    private synchronized CertifiedKey pair(String alias) {
        return alias.equals(Long.toString(generation)) ? current : previous;
    }

    @Override
    public String chooseEngineClientAlias(String[] kinds, Principal[] issuers, SSLEngine engine) {
        return alias();
    }

    @Override
    public String chooseClientAlias(String[] kinds, Principal[] issuers, Socket socket) {
        return alias();
    }

    @Override
    public String[] getClientAliases(String kind, Principal[] issuers) {
        return new String[] {alias()};
    }

    @Override
    public String chooseEngineServerAlias(String kind, Principal[] issuers, SSLEngine engine) {
        return alias();
    }

    @Override
    public String chooseServerAlias(String kind, Principal[] issuers, Socket socket) {
        return alias();
    }

    @Override
    public String[] getServerAliases(String kind, Principal[] issuers) {
        return new String[] {alias()};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return pair(alias).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return pair(alias).key();
    }
}
