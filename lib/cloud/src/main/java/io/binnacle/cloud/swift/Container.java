package io.binnacle.cloud.swift;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.Claims;
import io.binnacle.cloud.bucket.Pages;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.BrokenTransfer;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Response;
import io.binnacle.cloud.http.Retries;
import io.binnacle.cloud.http.Transport;
import io.binnacle.cloud.http.Urls;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The requests to one container of Swift. Thread-safe. */
final class Container implements Claims.Store {
    /** Asks all replicas, since a single one may be behind. */
    private static final Map<String, String> NEWEST = Map.of("X-Newest", "true");

    private final String name;
    private final Transport transport;
    private final Retries retries;
    private final Keystone keystone;

    Container(BucketAccess access) throws IOException {
        this.name = access.settings().container();
        this.transport = access.transport();
        this.retries = new Retries(access.firstPause());
        this.keystone = new Keystone(access);
    }

    /** False if a condition among the headers does not hold. */
    boolean put(String key, Bytes content, Map<String, String> headers) throws IOException {
        return store(path(key), content, with(headers, "ETag", HexFormat.of().formatHex(Body.md5(content))));
    }

    @Override
    public void putEmpty(String key) throws IOException {
        put(key, Bytes.EMPTY, Map.of());
    }

    /** Stores a static large object. Swift checks that its segments exist. */
    boolean putManifest(String key, List<String> segments, Map<String, String> headers) throws IOException {
        String manifest = JsonObject.array(segments.stream()
                .map(segment -> new JsonObject().put("path", "/" + name + "/" + segment))
                .toList());
        return store(path(key) + "?multipart-manifest=put", Bytes.utf8(manifest), headers);
    }

    /** With status 202 Swift has dropped the object, because it holds something with a later time. */
    private boolean store(String target, Bytes content, Map<String, String> headers) throws IOException {
        Retries.Call<Integer> attempt = () -> {
            int status = send("PUT", target, headers, Body.of(content)).status();
            if (status != 201) throw new BrokenTransfer("the store did not keep the object: HTTP " + status);
            return status;
        };
        return retries.unless(412, attempt).isPresent();
    }

    Optional<Response> head(String key) throws IOException {
        return retries.unless(404, () -> send("HEAD", path(key), NEWEST, Body.NONE));
    }

    Optional<Response> get(String key, @Nullable String range) throws IOException {
        Map<String, String> headers = range == null ? NEWEST : with(NEWEST, "Range", range);
        return retries.unless(404, () -> send("GET", path(key), headers, Body.NONE));
    }

    @Override
    public boolean delete(String key) throws IOException {
        retries.unless(404, () -> send("DELETE", path(key), Map.of(), Body.NONE));
        return true;
    }

    void deleteAll(String prefix) throws IOException {
        for (StoredObject object : list(prefix, null)) delete(object.name());
    }

    @Override
    public List<StoredObject> list(String prefix, @Nullable String after) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        for (Json entry : entries("prefix=" + Urls.encode(prefix), after)) {
            String key = entry.get("name").text();
            Long bytes = entry.get("bytes").whole();
            if (bytes == null || !key.startsWith(prefix)) throw HttpError.foreign("a Swift listing");
            found.add(new StoredObject(key, bytes, Keystone.time(entry.get("last_modified"))));
        }
        return found;
    }

    /** The folders directly below a prefix, each with that prefix and a closing slash. */
    List<String> folders(String prefix) throws IOException {
        return entries("delimiter=/&prefix=" + Urls.encode(prefix), null).stream()
                .map(entry -> entry.get("subdir").text())
                .filter(folder -> folder.startsWith(prefix))
                .toList();
    }

    private List<Json> entries(String query, @Nullable String after) throws IOException {
        return Pages.<String, Json>readAll((next, found) -> {
            String marker = next == null ? after : next;
            String url = "?format=json&limit=1000&" + query + (marker == null ? "" : "&marker=" + Urls.encode(marker));
            var response = retries.run(() -> send("GET", url, NEWEST, Body.NONE).buffered());
            if (response.status() == 204) return null;
            Json page = Json.parse(response.document());
            if (page.kind() != Json.Kind.ARRAY) throw HttpError.foreign("a Swift listing");
            if (!found.addAll(page.elements())) return null;
            String folder = found.getLast().get("subdir").text();
            return folder.isEmpty() ? found.getLast().get("name").text() : folder;
        });
    }

    /** A token is used until the store rejects it, so no clock decides. */
    private Response send(String method, String target, Map<String, String> headers, Body body) throws IOException {
        for (boolean first = true; ; first = false) {
            Keystone.Session session = keystone.session();
            String url = session.account() + "/" + Urls.encode(name) + target;
            Response response = transport.send(method, url, with(headers, "X-Auth-Token", session.token()), body);
            if (response.status() != 401 || !first) return response.accepted();
            keystone.forget(session);
        }
    }

    private static String path(String key) {
        return "/" + Urls.encode(key).replace("%2F", "/");
    }

    private static Map<String, String> with(Map<String, String> headers, String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return more;
    }
}
