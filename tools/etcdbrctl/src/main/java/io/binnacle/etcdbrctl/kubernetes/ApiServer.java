package io.binnacle.etcdbrctl.kubernetes;

import io.binnacle.base.Bytes;
import io.binnacle.base.TextFile;
import io.binnacle.base.json.Json;
import io.binnacle.base.text.GoQuote;
import io.binnacle.command.Console;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.PemFile;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.Tls;
import io.binnacle.toolkit.web.WebClient;
import io.binnacle.yaml.YamlText;
import io.binnacle.yaml.YamlValue;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Where the Kubernetes API is and how to log in.
 *
 * @param url the API's root
 * @param tls the client certificate and the trusted authorities
 * @param headers the Authorization header, if a token is used
 */
public record ApiServer(URI url, Tls tls, Map<String, String> headers) {
    /** Where Kubernetes mounts a pod's credentials. */
    static final Path SERVICE_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Takes the first of {@code KUBECONFIG}, the pod's service account and {@code ~/.kube/config}. */
    static ApiServer find(Console console, Path serviceAccount) throws IOException {
        Map<String, String> environment = console.environment();
        String named = environment.getOrDefault("KUBECONFIG", "");
        if (!named.isEmpty()) return fromKubeconfig(console.file(named));
        String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        if (!host.isEmpty()) {
            String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
            Path token = serviceAccount.resolve("token");
            return new ApiServer(
                    WebClient.url(
                            "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port,
                            "KUBERNETES_SERVICE_HOST"),
                    new Tls(null, Tls.authorities(serviceAccount.resolve("ca.crt"))),
                    login(TextFile.read(token), token));
        }
        Path usual = console.file(environment.getOrDefault("HOME", "")).resolve(".kube/config");
        if (Files.exists(usual)) return fromKubeconfig(usual);
        throw new IOException("no configuration has been provided: run in a pod or set KUBECONFIG");
    }

    private static ApiServer fromKubeconfig(Path file) throws IOException {
        byte[] content = TextFile.bytes(file);
        try {
            YamlValue config = YamlValue.parse(YamlText.decode(content));
            YamlValue context =
                    named(config, "context", config.get("current-context").text());
            YamlValue cluster = named(config, "cluster", context.get("cluster").text());
            String userName = context.get("user").text();
            YamlValue user = userName.isEmpty() ? new YamlValue(null) : named(config, "user", userName);
            if (user.get("exec").isMapping() || user.get("auth-provider").isMapping()) {
                throw new IOException("login plugins are not supported: use a token or a client certificate");
            }
            if (cluster.get("insecure-skip-tls-verify").text().equals("true")) {
                throw new IOException("insecure-skip-tls-verify is not supported: set certificate-authority");
            }
            String tokenFile = user.get("tokenFile").text();
            String token =
                    tokenFile.isEmpty() ? user.get("token").text() : TextFile.read(file.resolveSibling(tokenFile));
            return new ApiServer(
                    WebClient.url(cluster.get("server").text(), "server"),
                    tls(cluster, user, file),
                    login(token, file));
        } catch (IOException | GeneralSecurityException e) {
            throw new IOException(file + ": " + Log.describe(e), e);
        }
    }

    private static YamlValue named(YamlValue config, String kind, String name) throws IOException {
        for (YamlValue each : config.get(kind + "s").elements()) {
            if (each.get("name").text().equals(name)) return each.get(kind);
        }
        throw new IOException("there is no " + kind + " named " + GoQuote.quote(name));
    }

    private static Tls tls(YamlValue cluster, YamlValue user, Path file) throws IOException, GeneralSecurityException {
        Bytes authority = pem(cluster, "certificate-authority", file);
        List<X509Certificate> authorities = PemFile.certificates(authority);
        if (authorities.isEmpty() && !authority.isEmpty()) {
            throw new IOException("certificate-authority holds no PEM certificate");
        }
        Bytes certificate = pem(user, "client-certificate", file);
        if (certificate.isEmpty()) return new Tls(null, authorities);
        CertifiedKey own = CertifiedKey.of(certificate, pem(user, "client-key", file), file, file);
        return new Tls(() -> own, authorities);
    }

    /** A kubeconfig holds such a value inline or names a file, relative to itself. */
    private static Bytes pem(YamlValue section, String key, Path file) throws IOException {
        String name = section.get(key).text();
        if (!name.isEmpty()) return CertifiedKey.read(file.resolveSibling(name));
        try {
            return Bytes.of(
                    Base64.getMimeDecoder().decode(section.get(key + "-data").text()));
        } catch (IllegalArgumentException e) {
            throw new IOException(key + "-data is not base64", e);
        }
    }

    private static Map<String, String> login(String token, Path source) throws IOException {
        return token.isEmpty() ? Map.of() : Map.of("Authorization", WebClient.bearer(token, source.toString()));
    }

    /** Whether Kubernetes counts a pod of a StatefulSet in this pod's namespace as ready. */
    public static boolean hasReadyPod(Console console, String statefulSet) throws IOException, InterruptedException {
        String namespace = TextFile.read(SERVICE_ACCOUNT.resolve("namespace"));
        String path = "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + statefulSet;
        Response response = find(console, SERVICE_ACCOUNT).send("GET", path, Bytes.EMPTY);
        if (!response.succeeded()) throw new IOException("the API server responded with status " + response.status());
        return Json.parse(response.body()).get("status").wholeOrZero("readyReplicas") > 0;
    }

    /** Sends a request, whose body is a merge patch unless it is empty. */
    Response send(String method, String path, Bytes patch) throws IOException, InterruptedException {
        Map<String, String> all = new HashMap<>(headers);
        all.put("Accept", "application/json");
        if (!patch.isEmpty()) all.put("Content-Type", "application/merge-patch+json");
        try (WebClient client = new WebClient(tls)) {
            return client.send(method, URI.create(url.toString().replaceFirst("/$", "") + path), all, patch, TIMEOUT);
        }
    }

    @Override
    public String toString() {
        return url.getHost();
    }
}
