package io.binnacle.cloud;

import io.binnacle.base.Check;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.CloudSettings;
import io.binnacle.cloud.bucket.Environment;
import io.binnacle.cloud.http.Transport;
import io.binnacle.objects.ObjectStore;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Opens stores on loopback, with short pauses and a clock that the test controls, and closes all that it opened. */
final class StoreSetup implements Closeable {
    static final Duration PAUSE = Duration.ofMillis(1);

    private static @Nullable SSLContext serverTls;
    private static String authority = "";

    final Map<String, String> variables = new HashMap<>();
    final List<String> warnings = new CopyOnWriteArrayList<>();
    final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    String container = "bucket";
    Duration timeout = Duration.ofMinutes(2);
    boolean machineLogin;

    @Nullable
    Path authorities;

    final Path folder;
    private final List<Closeable> opened = new ArrayList<>();

    StoreSetup(Path folder) {
        this.folder = folder;
    }

    CloudSettings settings(String endpoint, String prefix) {
        var environment = new Environment(Map.copyOf(variables), "", folder, warnings::add);
        return new CloudSettings(container, prefix, endpoint, authorities, machineLogin, timeout, 0, true, environment);
    }

    ObjectStore open(Provider provider, String endpoint, String prefix) throws IOException {
        return closedLater(new CloudStore(provider, settings(endpoint, prefix), PAUSE, now::get));
    }

    BucketAccess access(Provider provider, String endpoint) throws IOException {
        CloudSettings settings = settings(endpoint, "p");
        return new BucketAccess(settings, new CredentialSearch(settings).find(provider), transport(), PAUSE, now::get);
    }

    Transport transport() throws IOException {
        try {
            return closedLater(new Transport(SSLContext.getDefault(), variables, timeout));
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /** Writes files, given as {@code name=text}, into the directory that the family's variable names. */
    void credentials(String family, String... files) throws IOException {
        variables.put(family + "_APPLICATION_CREDENTIALS", family);
        for (String file : files) {
            String[] parts = file.split("=", 2);
            write(family + "/" + parts[0], parts[1]);
        }
    }

    Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    Gateway gateway(Gateway.Handler handler) throws IOException {
        return closedLater(new Gateway(handler));
    }

    /** A gateway with TLS, whose authority the stores trust from now on. */
    Gateway secureGateway(Gateway.Handler handler) throws Exception {
        SSLContext tls = serverTls(folder);
        authorities = write("authority.pem", authority);
        return closedLater(new Gateway(tls, handler));
    }

    private static synchronized SSLContext serverTls(Path folder) throws Exception {
        if (serverTls != null) return serverTls;
        List<String> line = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool", "-genkeypair"));
        line.addAll(List.of("-keystore", "keys", "-storepass", "testing", "-alias", "store", "-keyalg", "EC"));
        line.addAll(List.of("-groupname", "secp256r1", "-dname", "CN=store", "-ext", "san=ip:127.0.0.1"));
        Process keytool = new ProcessBuilder(line).directory(folder.toFile()).start();
        Check.that(keytool.waitFor(10, TimeUnit.MINUTES) && keytool.exitValue() == 0, "keytool failed");
        char[] password = "testing".toCharArray();
        KeyStore store = KeyStore.getInstance(folder.resolve("keys").toFile(), password);
        byte[] certificate = store.getCertificate("store").getEncoded();
        String text = Base64.getMimeEncoder().encodeToString(certificate);
        authority = "-----BEGIN CERTIFICATE-----\n" + text + "\n-----END CERTIFICATE-----\n";
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        serverTls = context;
        return context;
    }

    /** An OAuth endpoint that grants {@code granted1}, {@code granted2} and so on, each for an hour. */
    static Gateway.Handler grants() {
        return grants(3600);
    }

    static Gateway.Handler grants(int seconds) {
        var count = new AtomicInteger();
        return (request, client) -> Gateway.reply(200, """
            {"access_token":"granted%d","expires_in":%d,"token_type":"Bearer","issued_token_type":"access"}
            """.formatted(count.incrementAndGet(), seconds));
    }

    /** Sets up a Google workload identity with this source of its token. */
    void externalAccount(Gateway tokenService, String source) throws IOException {
        variables.put(
                "GOOGLE_APPLICATION_CREDENTIALS",
                write("google.json", """
                    {"type":"external_account","audience":"pool","token_url":"%s","credential_source":%s,
                     "subject_token_type":"urn:ietf:params:oauth:token-type:jwt"}
                    """.formatted(tokenService.url(), source)).toString());
    }

    /** Sets up a Google service account. */
    void serviceAccount(Gateway tokenService) throws IOException, GeneralSecurityException {
        KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
        keys.initialize(1024);
        String key = Base64.getEncoder()
                .encodeToString(keys.generateKeyPair().getPrivate().getEncoded());
        variables.put(
                "GOOGLE_APPLICATION_CREDENTIALS",
                write("google.json", """
                    {"type":"service_account","client_id":"1","client_email":"backup@example.com","private_key_id":"1",
                     "token_uri":"%1$s","private_key":"-----BEGIN %2$s-----\\n%3$s\\n-----END %2$s-----\\n"}
                    """.formatted(tokenService.url(), "PRIVATE KEY", key))
                        .toString());
    }

    /** Sets up a Keystone that lists this account in region {@code two}, and numbers its tokens. */
    Gateway keystone(String account) throws IOException {
        var count = new AtomicInteger();
        return keystone(account, () -> "granted" + count.incrementAndGet());
    }

    Gateway keystone(String account, Supplier<String> token) throws IOException {
        Gateway keystone = gateway((request, client) -> Gateway.reply(
                201, """
                    {"token":{"expires_at":"%s","catalog":[{"type":"object-store","endpoints":[
                      {"interface":"public","region":"one","url":"wrong"},
                      {"interface":"admin","region":"two","url":"wrong"},
                      {"interface":"public","region":"two","url":"%s"}]}]}}
                    """.formatted(now.get().plusSeconds(3600), account), "X-Subject-Token: " + token.get()));
        credentials("OPENSTACK", "authURL=" + keystone.url() + "/v3/", "region=two", "domainName=domain");
        credentials("OPENSTACK", "tenantName=project", "username=user", "password=pass\"word");
        return keystone;
    }

    private <T extends Closeable> T closedLater(T resource) {
        opened.add(resource);
        return resource;
    }

    @Override
    public void close() throws IOException {
        for (Closeable resource : opened) resource.close();
    }
}
