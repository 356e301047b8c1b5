package io.binnacle.etcd.discovery;

import io.binnacle.base.Bytes;
import io.binnacle.base.TextFile;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.etcd.net.CertificateWatch;
import io.binnacle.etcd.net.ClientFiles;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.replication.transport.http.PeerRequests;
import io.binnacle.member.safety.autopilot.membership.Scale;
import io.binnacle.member.state.config.Pod;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.netty.NettyHttpClient;
import io.binnacle.rpc.netty.RpcLoops;
import io.binnacle.rpc.netty.TlsDialling;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Reads one StatefulSet from Kubernetes' API server, as the pod's service account. Thread-safe. */
public final class StatefulSetReader implements Scale.Source {

    /** Where Kubernetes mounts a pod's credentials. */
    public static final Path SERVICE_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    private static final List<String> LASTING = List.of("hostPath", "persistentVolumeClaim", "nfs", "iscsi", "csi");
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final String url;
    private final String path;
    private final Path token;
    private final PeerRequests requests;
    private final Offload offload;

    /**
     * Finds the API server, without calling it.
     *
     * @throws StartError if this is no pod with a service account
     */
    public StatefulSetReader(
            String name,
            Map<String, String> environment,
            Path account,
            RpcLoops loops,
            CertificateWatch watch,
            Offload offload)
            throws StartError {
        String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        if (host.isEmpty())
            throw new StartError("--statefulset works only in a pod: KUBERNETES_SERVICE_HOST is not set");
        this.url = "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
        this.token = account.resolve("token");
        this.offload = offload;
        try {
            this.path =
                    "/apis/apps/v1/namespaces/" + TextFile.read(account.resolve("namespace")) + "/statefulsets/" + name;
            var tls = new ClientFiles("", "", account.resolve("ca.crt").toString(), false).dialSettings(watch);
            this.requests = new PeerRequests(
                    new NettyHttpClient(loops, new TlsDialling(tls)),
                    List.of(loops.loops().getFirst()));
        } catch (IOException | GeneralSecurityException unusable) {
            throw new StartError(
                    "--statefulset needs the pod's service account (automountServiceAccountToken): "
                            + unusable.getMessage(),
                    unusable);
        }
    }

    /** The kubelet replaces the token every hour, so it is read each time. */
    @Override
    public void read(Consumer<Scale> then) {
        offload.run(() -> {
            try {
                Metadata headers =
                        Metadata.of("Authorization", "Bearer " + TextFile.read(token), "Accept", "application/json");
                requests.call(
                        List.of(url),
                        "GET",
                        path,
                        headers,
                        Bytes.EMPTY,
                        TIMEOUT_NANOS,
                        response -> then.accept(scaleIn(response)));
            } catch (IOException unreadable) {
                then.accept(new Scale.Unknown(String.valueOf(unreadable.getMessage())));
            }
        });
    }

    private Scale scaleIn(PeerAnswer response) {
        return switch (response) {
            case PeerAnswer.Failed(String why) -> new Scale.Unknown(url + ": " + why);
            case PeerAnswer.Answered answered -> scaleIn(answered.status(), answered.body());
        };
    }

    static Scale scaleIn(int status, Bytes body) {
        Json json;
        try {
            json = Json.parse(body);
        } catch (BadJson malformed) {
            return new Scale.Unknown("the API server answers " + status + ", and not in JSON");
        }
        if (status != 200)
            return new Scale.Unknown("the API server answers " + status + ": "
                    + json.get("message").text());
        Json spec = json.get("spec");
        Long replicas = spec.get("replicas").whole();
        if (replicas == null || replicas < 0 || replicas > Pod.REPLICAS_MAX)
            return new Scale.Unknown("spec.replicas must be from 0 to " + Pod.REPLICAS_MAX);
        if (spec.get("ordinals").wholeOrZero("start") != 0) return new Scale.Unknown("spec.ordinals.start must be 0");
        if (!json.get("metadata").get("deletionTimestamp").text().isEmpty()) return new Scale.Known(0, 0);
        return new Scale.Known(
                replicas.intValue(),
                count(json, "replicas"),
                count(json, "readyReplicas"),
                nextPeerUrl(spec),
                keepsData(spec));
    }

    /** Whether a pod's data may outlive it. The chart's volume {@code data} decides, or else any lasting one. */
    private static boolean keepsData(Json spec) {
        if (!spec.get("volumeClaimTemplates").elements().isEmpty()) return true;
        List<Json> volumes = spec.get("template").get("spec").get("volumes").elements();
        return volumes.stream().noneMatch(each -> each.get("name").text().equals("data") && isOf(each, "emptyDir"))
                && volumes.stream().anyMatch(each -> LASTING.stream().anyMatch(kind -> isOf(each, kind)));
    }

    private static boolean isOf(Json volume, String kind) {
        return volume.get(kind).kind() == Json.Kind.OBJECT;
    }

    private static int count(Json set, String field) {
        return Math.clamp(set.get("status").wholeOrZero(field), 0, Pod.REPLICAS_MAX);
    }

    private static Optional<String> nextPeerUrl(Json spec) {
        if (spec.get("updateStrategy").get("type").text().equals("OnDelete")) return Optional.empty();
        return spec.get("template").get("spec").get("containers").elements().stream()
                .flatMap(container -> container.get("env").elements().stream())
                .filter(variable -> variable.get("name").text().equals("ETCD_INITIAL_ADVERTISE_PEER_URLS"))
                .map(variable -> variable.get("value").text())
                .filter(url -> url.matches("https?://.*"))
                .findFirst();
    }
}
