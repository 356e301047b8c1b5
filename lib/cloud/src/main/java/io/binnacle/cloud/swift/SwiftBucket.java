package io.binnacle.cloud.swift;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.base.Bytes;
import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.Claims;
import io.binnacle.cloud.http.Response;
import io.binnacle.cloud.http.Retries;
import io.binnacle.objects.ObjectNames;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A container of OpenStack Swift. A large object is a static manifest of segments, which lie in a folder that is unique
 * to their upload. Dynamic manifests, with their segments below their own name, are listed and deleted as one object
 * too. Thread-safe.
 */
public final class SwiftBucket implements Bucket {
    private static final String UPLOAD_HEADER = "X-Object-Meta-Upload";
    /** An upload's folder: when it started, a random part, and the object's name in hexadecimal. */
    private static final Pattern UPLOAD_FOLDER = Pattern.compile("(\\d{1,12})_[0-9a-f-]+_((?:[0-9a-f]{2})+)");

    private static final Pattern DYNAMIC_SEGMENT = Pattern.compile("(.+)/\\d{10}");
    private static final Duration ABANDONED_AFTER = Duration.ofDays(7);
    /** The limit of Swift and of Ceph. Manifests nest only above it, since Ceph reads an inner one as empty. */
    private static final int MANIFEST_SEGMENTS_MAX = 1000;

    private final Container container;
    private final Claims claims;
    private final String keyPrefix;
    private final String segmentsFolder;
    private final InstantSource clock;

    /** Checks the credentials' form. Sends no request. */
    public SwiftBucket(BucketAccess access) throws IOException {
        this.container = new Container(access);
        this.keyPrefix = access.settings().keyPrefix();
        this.claims = new Claims(container, access.settings());
        this.segmentsFolder = keyPrefix + ObjectNames.UPLOADS + "/segments/";
        this.clock = access.clock();
    }

    @Override
    public boolean put(String key, Bytes content) throws IOException {
        return create(key, () -> container.put(key, content, Map.of("If-None-Match", "*")));
    }

    /** Swift checks the condition only when a request starts, and Ceph not at all. */
    private boolean create(String key, Retries.Call<Boolean> creation) throws IOException {
        return claims.create(key, () -> container.head(key).isEmpty() && creation.run());
    }

    @Override
    public Upload begin(String key) throws IOException {
        removeAbandonedSegments();
        String id = clock.instant().getEpochSecond() + "_" + UUID.randomUUID();
        String folder = folder(key, id);
        List<String> segments = new ArrayList<>();
        return new Upload() {
            private boolean mayBeInUse;

            @Override
            public void add(Bytes part) throws IOException {
                String segment = folder + "0-" + segments.size();
                container.put(segment, part, Map.of());
                segments.add(segment);
            }

            private List<String> innerManifests() throws IOException {
                List<String> manifests = new ArrayList<>();
                for (int from = 0; from < segments.size(); from += MANIFEST_SEGMENTS_MAX) {
                    int to = Math.min(segments.size(), from + MANIFEST_SEGMENTS_MAX);
                    manifests.add(folder + manifests.size());
                    container.putManifest(manifests.getLast(), segments.subList(from, to), Map.of());
                }
                return manifests;
            }

            @Override
            public boolean complete(Bytes last) throws IOException {
                add(last);
                List<String> all = segments.size() > MANIFEST_SEGMENTS_MAX ? innerManifests() : segments;
                return create(key, () -> {
                    // Even a refusal may answer the repetition of a request that succeeded.
                    mayBeInUse = true;
                    return container.putManifest(key, all, Map.of("If-None-Match", "*", UPLOAD_HEADER, id));
                });
            }

            @Override
            public void abort() throws IOException {
                if (!mayBeInUse) container.deleteAll(folder);
            }
        };
    }

    /** Segments stay while their name is listed or found, so that one wrong response cannot cost an object. */
    private void removeAbandonedSegments() throws IOException {
        long limitSeconds = clock.instant().minus(ABANDONED_AFTER).getEpochSecond();
        for (SegmentFolder folder : segmentFolders()) {
            if (folder.startSeconds <= limitSeconds
                    && container.head(folder.key).isEmpty()
                    && container.list(folder.key, null).isEmpty()) container.deleteAll(folder.path);
        }
    }

    private record SegmentFolder(String path, long startSeconds, String key) {}

    private List<SegmentFolder> segmentFolders() throws IOException {
        List<SegmentFolder> found = new ArrayList<>();
        for (String path : container.folders(segmentsFolder)) {
            Matcher id = UPLOAD_FOLDER.matcher(
                    path.substring(segmentsFolder.length()).replace("/", ""));
            if (!id.matches()) continue;
            String key = keyPrefix + new String(HexFormat.of().parseHex(id.group(2)), UTF_8);
            found.add(new SegmentFolder(path, Long.parseLong(id.group(1)), key));
        }
        return found;
    }

    @Override
    public Optional<Download> get(String key, @Nullable String range) throws IOException {
        return container.get(key, range).map(response -> new Download(response.body(), response.header("ETag")));
    }

    /** Swift lists a dynamic manifest as empty, and before its segments. */
    @Override
    public List<StoredObject> list(String prefix, @Nullable String after) throws IOException {
        Map<String, StoredObject> found = new HashMap<>();
        Set<String> empty = new HashSet<>();
        for (StoredObject object : container.list(prefix, after)) {
            Matcher segment = DYNAMIC_SEGMENT.matcher(object.name());
            if (segment.matches()
                    && (empty.contains(segment.group(1)) || segment.group(1).equals(after))) {
                found.computeIfPresent(
                        segment.group(1),
                        (name, whole) -> new StoredObject(name, whole.bytes() + object.bytes(), whole.created()));
            } else {
                if (object.bytes() == 0) empty.add(object.name());
                found.put(object.name(), object);
            }
        }
        List<StoredObject> sized = new ArrayList<>(found.size());
        if (found.isEmpty()) return sized;
        Set<String> doubtful = new HashSet<>();
        for (SegmentFolder folder : segmentFolders()) doubtful.add(folder.key);
        for (StoredObject object : found.values()) {
            sized.add(object.bytes() == 0 || doubtful.contains(object.name()) ? measured(object) : object);
        }
        return sized;
    }

    /** Some servers list a manifest as empty, and Ceph with the size of its text. Only the object itself tells. */
    private StoredObject measured(StoredObject listed) throws IOException {
        Optional<Response> head = container.head(listed.name());
        String length = head.isEmpty() ? "" : head.get().header("Content-Length");
        return length.matches("\\d{1,18}")
                ? new StoredObject(listed.name(), Long.parseLong(length), listed.created())
                : listed;
    }

    /** The manifest goes first, so that no object is ever listed without its content. */
    @Override
    public boolean delete(String key) throws IOException {
        Optional<Response> found = container.head(key);
        container.delete(key);
        if (found.isEmpty()) return true;
        String upload = found.get().header(UPLOAD_HEADER);
        if (!upload.isEmpty()) container.deleteAll(folder(key, upload));
        if (!found.get().header("X-Object-Manifest").isEmpty()) container.deleteAll(key + "/");
        return true;
    }

    private String folder(String key, String upload) {
        return segmentsFolder + upload + "_"
                + HexFormat.of().formatHex(key.substring(keyPrefix.length()).getBytes(UTF_8)) + "/";
    }
}
