package io.binnacle.prove.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.prove.process.Texts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** A client of API servers that sends each request to the next one. Thread-safe. */
final class Api {
    static final String DEFAULT_NAMESPACE = "/api/v1/namespaces/default/";
    static final String SYSTEM_PODS = "/api/v1/namespaces/kube-system/pods";
    private static final Duration CALL_MAX = Duration.ofSeconds(30);

    private final Https https;
    private final List<String> addresses;
    private final AtomicInteger turn = new AtomicInteger();

    private Api(Https https, List<String> addresses) {
        this.https = https;
        this.addresses = addresses;
    }

    /** Logs in as the kubeconfig's user, whose certificate it keeps in the directory. */
    static Api of(String kubeconfig, Path directory, List<String> addresses) {
        JsonNode config = Texts.yaml(kubeconfig);
        UnaryOperator<String> pem = field ->
                new String(Base64.getDecoder().decode(config.findPath(field).asText()), StandardCharsets.US_ASCII);
        Https https = Https.mutual(
                directory,
                pem.apply("client-certificate-data"),
                pem.apply("client-key-data"),
                pem.apply("certificate-authority-data"));
        return new Api(https, addresses);
    }

    /** A client of only these hosts' servers, with turns of its own. */
    Api on(List<Host> hosts) {
        return new Api(https, hosts.stream().map(Host::address).toList());
    }

    /** A client of the same servers, with turns of its own. */
    Api again() {
        return new Api(https, addresses);
    }

    int servers() {
        return addresses.size();
    }

    Https.Reply send(String method, String path, String body) {
        String address = addresses.get(turn.getAndIncrement() % addresses.size());
        return https.send(method, "https://" + address + ":6443" + path, body, CALL_MAX);
    }

    Https.Reply tryGet(String path) {
        return send("GET", path, "");
    }

    /** Creates or updates an object, given as YAML. It takes its name from the path. */
    Https.Reply tryApply(String path, String object) {
        JsonNode named = Texts.yaml(object);
        named.withObject("/metadata").put("name", path.substring(path.lastIndexOf('/') + 1));
        return send("PATCH", path + "?fieldManager=prove&force=true", named.toString());
    }

    JsonNode get(String path) {
        return Https.success(path, () -> tryGet(path)).json();
    }

    JsonNode apply(String path, String object) {
        return Https.success(path, () -> tryApply(path, object)).json();
    }

    static long version(JsonNode object) {
        return object.requiredAt("/metadata/resourceVersion").asLong();
    }

    static String name(JsonNode object) {
        return object.requiredAt("/metadata/name").asText();
    }
}
