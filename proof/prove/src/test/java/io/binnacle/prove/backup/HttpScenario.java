package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.Bytes;
import io.binnacle.base.SharedFolder;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.Waiting;
import io.binnacle.toolkit.web.Request;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.Tls;
import io.binnacle.toolkit.web.WebClient;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The world of one recorded HTTP scenario, on ports of its own: it does what the recording says was done. */
final class HttpScenario implements AutoCloseable {
    /** Another loopback address, so that a stand-in for the leader's sidecar can have the same port as ours. */
    private static final String LEADER_HOST = "127.0.0.2";

    final Pod pod;

    private final JsonNode header;
    private final Path home;
    private final List<Pod> pods = new ArrayList<>();
    private final List<Request> forwarded = new CopyOnWriteArrayList<>();
    private final LeaseApi api;
    private @Nullable WebServer leader;
    private volatile int leaderHealth = 200;

    HttpScenario(JsonNode header, Path home) throws Exception {
        this.header = header;
        this.home = home;
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            pods.add(new Pod(home, ordinal));
        }
        pod = pods.get(is("config") ? 2 : 0);
        api = new LeaseApi(pod);
        if (header.has("bucket")) {
            Directories.copy(
                    SharedFolder.file(
                            "golden/backup/buckets/" + header.get("bucket").asText()),
                    home.resolve("BUCKET"));
        }
        if (is("failed")) { // overlapping deltas are no obstacle here
            for (Path object : objects()) Files.writeString(object, "damaged");
        }
        if (is("tls")) pod.makeCertificate();
        if (is("no-leader") || is("follower")) pod.launch(pod.ownConfig(pods.subList(0, 2)));
        if (is("follower")) {
            Pod other = pods.get(1);
            String far = "http://" + LEADER_HOST + ":" + other.clientPort;
            other.launch(other.ownConfig(pods.subList(0, 2))
                    .replace("advertise-client-urls: " + other.clientUrl(), "advertise-client-urls: " + far)
                    .replace("listen-client-urls: ", "listen-client-urls: " + far + ","));
        }
    }

    private boolean is(String scenario) {
        return header.get("scenario").asText().equals(scenario);
    }

    /** Puts this run's ports and paths into a recorded text. */
    String local(String recorded) {
        String text = recorded;
        for (int at = 0; at < pods.size(); at++) {
            text = text.replace(":" + (45379 + 10 * at), ":" + pods.get(at).clientPort)
                    .replace(":" + (45380 + 10 * at), ":" + pods.get(at).peerPort);
        }
        return text.replace("DATADIR", pod.dataDir.toString())
                .replace("TLS/", pod.folder + "/")
                .replace("BUCKET/", home + "/BUCKET/");
    }

    Response send(JsonNode request) throws IOException, InterruptedException {
        String method = request.get("method").asText();
        String path = request.get("path").asText();
        Map<String, String> headers = Texts.fields(request.path("headers"));
        try (WebClient client =
                new WebClient(is("tls") ? new Tls(null, Tls.authorities(pod.folder.resolve("c"))) : Tls.SYSTEM)) {
            URI url = URI.create((is("tls") ? "https" : "http") + "://127.0.0.1:" + pod.port() + path);
            return client.send(
                    method, url, headers, Bytes.utf8(request.path("body").asText()), Pod.PATIENCE);
        }
    }

    void perform(JsonNode step) throws Exception {
        String what = step.get("do").asText().replaceFirst(" \\(.*", "");
        switch (what) {
            case "start the server" -> serve(step);
            case "SIGTERM", "server ended" -> pod.stopSidecar();
            case "start etcd", "start etcd again" -> pod.launch(pod.ownConfig(List.of(pod)));
            case "start etcd with the served configuration" -> pod.launch(pod.get("/config"));
            case "kill etcd" -> pod.member().kill();
            case "stop etcd", "etcd ends on SIGTERM" -> {
                pod.member().stop();
                pod.await("/healthz", body -> body.contains("false"));
            }
            case "put /a", "put /c", "put /w" -> pod.put(what.substring(4), "1");
            case "put /a, put /b, delete /a" -> {
                pod.put("/a", "1");
                pod.put("/b", "2");
                pod.client().write(Kv.delete("/a"));
            }
            case "wait 8 s" -> pod.awaitLog("Stopped backups");
            case "wait 12 s", "wait 14 s" -> {} // the next requests wait for their condition
            case "make an invalid data directory" -> Files.createDirectories(pod.dataDir.resolve("member/snap"));
            case "flip a bit in the WAL, byte 600" -> MemberDamage.flipLogBit(pod.dataDir);
            case "write 64 bytes ff over the header of the first leaf page of bucket key" ->
                MemberDamage.overwriteLeafHeader(pod.dataDir);
            case "members 0 and 1 run" -> {
                for (Pod each : pods.subList(0, 2)) {
                    each.launch(each.ownConfig(pods.subList(0, 2)) + "strict-reconfig-check: false\n");
                }
                pods.getFirst().status();
            }
            case "member 2 added as a learner" ->
                pods.getFirst().client().addLearner(pod.peerUrl()).orThrow();
            case "member 0 leads" -> moveLeader(pods.get(1), pod);
            case "member 1 leads", "member 1 leads again" -> moveLeader(pod, pods.get(1));
            case "the leader answers 503 on /healthz" -> leaderHealth = 503;
            case "the leader's server is gone" -> Objects.requireNonNull(leader).close();
            default -> check(what, step);
        }
    }

    private void check(String what, JsonNode step) throws IOException {
        JsonNode answers = step.path("answers");
        String lastBody = answers.path(answers.size() - 1).path(1).asText().replaceFirst("^\\d+ ", "");
        List<String> names = Texts.elements(step.path("names"));
        switch (what) {
            case "poll /healthz" -> pod.await("/healthz", lastBody::equals);
            case "poll /initialization/status" ->
                assertThat(pod.awaitInitialization()).isEqualTo(lastBody);
            case "revision" ->
                assertThat(pod.status().getHeader().getRevision())
                        .isEqualTo(step.get("revision").asLong());
            case "data directory exists" ->
                assertThat(pod.dataDir.resolve("member")).doesNotExist();
            case "is the damaged directory kept?" ->
                assertThat(pod.dataDir).isDirectoryContaining("glob:**/quarantine-*");
            case "files" ->
                assertThat(names)
                        .filteredOn(name -> !name.matches("br.log|.*part"))
                        .allSatisfy(name -> assertThat(pod.folder.resolve(name)).exists());
            case "objects" ->
                assertThat(objects().stream().map(file -> timeless("etcd-main/v2/" + file.getFileName())))
                        .containsAll(names.stream().map(HttpScenario::timeless).toList());
            case "the leader received" -> checkForwarded(step.get("requests").get(1));
            case "the API server received" -> step.get("requests").forEach(this::awaitPatch);
            case "leases at the end" -> step.get("leases").forEach(this::checkLease);
            default -> throw new AssertionError("unknown step: " + what);
        }
    }

    static String timeless(String text) {
        return text.replaceAll("20\\d\\d-[0-9T:.-]+Z", "TIME").replaceAll("-\\d{10}\\.gz", "-TIME.gz");
    }

    private List<Path> objects() throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("BUCKET/etcd-main/v2"))) {
            return files.toList();
        }
    }

    private void serve(JsonNode step) throws IOException {
        pod.stopSidecar();
        if (step.has("env")) {
            pod.environment.put("POD_NAME", step.at("/env/POD_NAME").asText(""));
        }
        Files.writeString(
                pod.configFile(),
                local(step.path("file").asText(header.at("/files/CONF").asText())));
        List<String> flags = new ArrayList<>();
        header.get("arguments").forEach(word -> flags.add(local(word.asText())));
        flags.addAll(List.of("--etcd-connection-timeout=1m", "--bump-revision=0"));
        if (!is("lifecycle") && !is("no-store")) flags.add("--etcd-connection-timeout-leader-election=1m");
        if (is("leases")) flags.addAll(List.of("--delta-snapshot-period=1s", "--k8s-heartbeat-duration=1s"));
        pod.serve(flags.subList(1, flags.size()));
        if (step.path("config").asText().equals("malformed file")) Files.writeString(pod.configFile(), "a: [b\n");
        if (step.path("config").asText().equals("no file")) Files.delete(pod.configFile());
        if (is("follower")) {
            leader = WebServer.start(
                    new InetSocketAddress(LEADER_HOST, pod.port()),
                    Map.of("/healthz", _ -> Response.empty(leaderHealth), "/snapshot/", this::asLeader),
                    Pod.ERRORS);
        }
    }

    private Response asLeader(Request request) {
        forwarded.add(request);
        boolean odd = !request.parameter("teapot").isEmpty();
        return (odd ? Response.text(418, "{\"odd\":\"answer\"}") : Response.text(200, "{\"answer\":\"of the leader\"}"))
                .with("X-Leader", "yes");
    }

    private void moveLeader(Pod from, Pod to) {
        leaderHealth = 200;
        long id = to.status().getHeader().getMemberId();
        Waiting.until("a new leader", Pod.PATIENCE, () -> {
            StatusResponse status = from.status();
            if (status.getLeader() == status.getHeader().getMemberId())
                from.client().moveLeader(id).orThrow();
            return from.status().getLeader() == id;
        });
    }

    private void checkForwarded(JsonNode recorded) {
        Request request = forwarded.getLast();
        assertThat(request.method()).isEqualTo(recorded.get("method").asText());
        assertThat(recorded.get("url").asText()).endsWith(":45401" + request.target());
        assertThat(request.body().toUtf8()).isEqualTo(recorded.path("body").asText());
        for (String name : List.of("X-Mine", "X-Forwarded-For")) {
            assertThat(request.header(name))
                    .isEqualTo(recorded.get("headers").path(name).asText());
        }
    }

    /** A patch that changed the holder must have that effect here, and any other must renew the Lease. */
    private void awaitPatch(JsonNode request) {
        if (!request.get("method").asText().equals("PATCH")) return;
        String name = request.get("path").asText().replaceFirst(".*/", "");
        Matcher holder = Pattern.compile("holderIdentity\":\"([^\"]+)")
                .matcher(request.get("body").asText());
        JsonNode before = api.lease(name);
        String expected = holder.find() ? ownIds(holder.group(1)) : "";
        Waiting.until(
                request.toString(),
                Pod.PATIENCE,
                () -> expected.isEmpty()
                        ? !api.lease(name).equals(before)
                        : api.lease(name).at("/spec/holderIdentity").asText().equals(expected));
    }

    private String ownIds(String holder) {
        var ids = pod.status().getHeader();
        return holder.replaceFirst("^\\w+:\\w+:", "%x:%x:".formatted(ids.getMemberId(), ids.getClusterId()));
    }

    private void checkLease(JsonNode recorded) {
        JsonNode lease = api.lease(recorded.at("/metadata/name").asText());
        assertThat(lease.at("/metadata/annotations")).isEqualTo(recorded.at("/metadata/annotations"));
        assertThat(lease.at("/spec/holderIdentity").asText())
                .isEqualTo(ownIds(recorded.at("/spec/holderIdentity").asText()));
        assertThat(lease.at("/spec/renewTime").asText()).matches("[0-9-]{10}T[0-9:]{8}\\.\\d{6}Z");
    }

    @Override
    public void close() {
        try (api;
                var _ = leader;
                var _ = pods.get(2);
                var _ = pods.get(1)) {
            pods.getFirst().close();
        }
    }
}
