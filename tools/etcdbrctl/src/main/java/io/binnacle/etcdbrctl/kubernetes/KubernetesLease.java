package io.binnacle.etcdbrctl.kubernetes;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.GoQuote;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.web.Response;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;

/** One Lease object in the pod's namespace. Credentials rotate, so each request reads them anew. Thread-safe. */
public final class KubernetesLease {
    private static final int CONFLICTS_MAX = 5;
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");
    private static final DateTimeFormatter MICRO_TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final Console console;
    private final Path serviceAccount;
    private final String namespace;
    private final String name;

    /** Checks the configuration without making a request. */
    public KubernetesLease(Console console, String name) throws CommandFailure {
        this(console, ApiServer.SERVICE_ACCOUNT, name);
    }

    KubernetesLease(Console console, Path serviceAccount, String name) throws CommandFailure {
        try {
            ApiServer.find(console, serviceAccount);
        } catch (IOException e) {
            throw CommandFailure.of(1, "failed to create clientset, invalid configuration: " + Log.describe(e));
        }
        this.console = console;
        this.serviceAccount = serviceAccount;
        this.namespace = checked("POD_NAMESPACE", console.environment().getOrDefault("POD_NAMESPACE", ""));
        this.name = checked("the name of a Lease", name);
    }

    private static String checked(String what, String name) throws CommandFailure {
        if (NAME.matcher(name).matches()) return name;
        throw Options.invalid(what + " must be a Kubernetes name, not " + GoQuote.quote(name));
    }

    /** Sets the holder and the time, and merges in the metadata. */
    public void renew(String holder, Instant at, JsonObject metadata) throws IOException, InterruptedException {
        check(patch(holder, at, metadata));
    }

    /** Sets the holder and the time, unless another writer has set a later time. */
    void advance(String holder, Instant at) throws IOException, InterruptedException {
        for (int conflicts = 0; conflicts < CONFLICTS_MAX; conflicts++) {
            Response read = send("GET", Bytes.EMPTY);
            check(read);
            Json lease = Json.parse(read.body());
            if (lease.get("spec").get("renewTime").text().compareTo(MICRO_TIME.format(at)) > 0) return;
            String version = lease.get("metadata").get("resourceVersion").text();
            Response written = patch(holder, at, new JsonObject().put("resourceVersion", version));
            if (written.status() != 409) {
                check(written);
                return;
            }
        }
        throw failure("another writer keeps changing it");
    }

    private Response patch(String holder, Instant at, JsonObject metadata) throws IOException, InterruptedException {
        JsonObject spec = new JsonObject().put("holderIdentity", holder).put("renewTime", MICRO_TIME.format(at));
        JsonObject patch = new JsonObject().put("metadata", metadata).put("spec", spec);
        return send("PATCH", patch.toBytes());
    }

    private Response send(String method, Bytes patch) throws IOException, InterruptedException {
        ApiServer api = ApiServer.find(console, serviceAccount);
        try {
            return api.send(method, "/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases/" + name, patch);
        } catch (IOException e) {
            throw failure(Log.describe(e));
        }
    }

    private void check(Response response) throws IOException {
        if (response.succeeded()) return;
        throw failure(
                switch (response.status()) {
                    case 401 -> "the API server refused the credentials";
                    case 403 -> "the account needs the permissions get and patch on it";
                    case 404 -> "it does not exist; create it first";
                    default -> "the API server responded with status " + response.status();
                });
    }

    private IOException failure(String why) {
        return new IOException("cannot renew the Lease " + namespace + "/" + name + ": " + why);
    }
}
