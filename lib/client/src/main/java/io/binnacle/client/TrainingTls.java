package io.binnacle.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Both ends of mutual TLS for the training of the cache of classes: a certificate for both and its authority, which the
 * JDK's own keytool has made. They are as those of a cluster are, so that all is run that checks them. For any thread.
 *
 * @param context shows the certificate and trusts the authority
 * @param authority the authority's certificate, PEM
 * @param certificate the certificate, PEM
 * @param key its key, PEM
 */
public record TrainingTls(SSLContext context, Path authority, Path certificate, Path key) {
    private static final String PASSWORD = "training"; // of a store that lives as long as the training
    private static final String AUTHORITY = "authority";
    private static final String ALIAS = "etcd";
    private static final long KEYTOOL_SECONDS_MAX = 60;

    /** Makes them in a folder; null if this JDK has no keytool. */
    public static @Nullable TrainingTls make(Path folder)
            throws IOException, GeneralSecurityException, InterruptedException {
        Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        if (!Files.isExecutable(keytool)) return null;
        Files.createDirectories(folder);
        Path file = folder.resolve("keys.p12");
        Files.deleteIfExists(file);
        keytool(keytool, file, AUTHORITY, "-ext", "bc:c");
        keytool(
                keytool,
                file,
                ALIAS,
                "-signer",
                AUTHORITY,
                "-ext",
                "san=dns:localhost,ip:127.0.0.1",
                "-ext",
                "eku=serverAuth,clientAuth");
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, PASSWORD.toCharArray());
        }
        Path authority = pem(
                folder.resolve("authority.pem"),
                "CERTIFICATE",
                store.getCertificate(AUTHORITY).getEncoded());
        Path certificate = pem(
                folder.resolve("certificate.pem"),
                "CERTIFICATE",
                store.getCertificate(ALIAS).getEncoded());
        Path key = pem(
                folder.resolve("key.pem"),
                "PRIVATE KEY",
                store.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded());
        return new TrainingTls(context(store), authority, certificate, key);
    }

    private static void keytool(Path program, Path store, String alias, String... more)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(
                program.toString(),
                "-genkeypair",
                "-keystore",
                store.toString(),
                "-storetype",
                "PKCS12",
                "-storepass",
                PASSWORD,
                "-alias",
                alias,
                "-keyalg",
                "RSA",
                "-keysize",
                "2048",
                "-dname",
                "CN=" + alias));
        line.addAll(List.of(more));
        Process process = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (!process.waitFor(KEYTOOL_SECONDS_MAX, TimeUnit.SECONDS)) process.destroyForcibly();
        if (process.waitFor() != 0) throw new IOException("keytool made no key");
    }

    private static Path pem(Path file, String kind, byte[] content) throws IOException {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return Files.writeString(
                file,
                "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n",
                StandardCharsets.US_ASCII);
    }

    private static SSLContext context(KeyStore store) throws IOException, GeneralSecurityException {
        KeyStore authorities = KeyStore.getInstance("PKCS12");
        authorities.load(null, null);
        authorities.setCertificateEntry(AUTHORITY, store.getCertificate(AUTHORITY));
        TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trusted.init(authorities);
        store.deleteEntry(AUTHORITY); // its key is not to be shown
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trusted.getTrustManagers(), null);
        return context;
    }

    /** A loopback port on which clients have to show the certificate too. */
    public ServerSocket listen() throws IOException {
        SSLServerSocket listener = (SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(0, 16, InetAddress.getLoopbackAddress());
        SSLParameters parameters = listener.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        parameters.setNeedClientAuth(true);
        listener.setSSLParameters(parameters);
        return listener;
    }
}
