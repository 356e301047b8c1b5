package io.binnacle.base.pem;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * Presents the same certificate to every server that requests one, regardless of the CAs the server lists, as in etcd.
 * The JDK's key managers use a keystore, which encrypts and then decrypts the key, taking a third of a second in a cold
 * JVM. Immutable.
 */
public final class OwnKey extends X509ExtendedKeyManager {

    private static final String ALIAS = "own";

    private final CertifiedKey own;

    /** Creates a key manager that presents the given certificate. */
    public OwnKey(CertifiedKey own) {
        this.own = own;
    }

    @Override
    public String chooseEngineClientAlias(String[] kinds, Principal[] issuers, SSLEngine engine) {
        return ALIAS;
    }

    @Override
    public String chooseClientAlias(String[] kinds, Principal[] issuers, Socket socket) {
        return ALIAS;
    }

    @Override
    public String[] getClientAliases(String kind, Principal[] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String chooseServerAlias(String kind, Principal[] issuers, Socket socket) {
        return ALIAS;
    }

    @Override
    public String[] getServerAliases(String kind, Principal[] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return own.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return own.key();
    }
}
